import type { Cause } from '../../engine/cause.ts';
import accessRefused from './access-refused.ts';
import advertisedNameUncertified from './advertised-name-uncertified.ts';
import advertisedUrlWrong from './advertised-url-wrong.ts';
import alarmActive from './alarm-active.ts';
import alarmLeft from './alarm-left.ts';
import apiServerEndpoints from './api-server-endpoints.ts';
import behindProxy from './behind-proxy.ts';
import certificateExpired from './certificate-expired.ts';
import clientBusy from './client-busy.ts';
import clientOverload from './client-overload.ts';
import clientPortSilent from './client-port-silent.ts';
import clientRejected from './client-rejected.ts';
import copiedData from './copied-data.ts';
import dataCorrupt from './data-corrupt.ts';
import databaseBlocked from './database-blocked.ts';
import defragmentation from './defragmentation.ts';
import electionsTooSlow from './elections-too-slow.ts';
import forcedNewCluster from './forced-new-cluster.ts';
import gatewayClosed from './gateway-closed.ts';
import leaderUnstable from './leader-unstable.ts';
import memberDown from './member-down.ts';
import memberNeverStarted from './member-never-started.ts';
import memberPauses from './member-pauses.ts';
import memberRestarted from './member-restarted.ts';
import { memberStarved, slowNetwork } from './member-slow.ts';
import membersLeftFromRestore from './members-left-from-restore.ts';
import networkLossy from './network-lossy.ts';
import notAMember from './not-a-member.ts';
import ownCluster from './own-cluster.ts';
import peerAddressChanged from './peer-address-changed.ts';
import peerCertificate from './peer-certificate.ts';
import peerLinkBroken from './peer-link-broken.ts';
import proxyBroken from './proxy-broken.ts';
import requestsFail from './requests-fail.ts';
import peerNames from './peer-names.ts';
import slowDisk from './slow-disk.ts';
import spaceUsedUp from './space-used-up.ts';
import swappedData from './swapped-data.ts';
import versionsApart from './versions-apart.ts';
import watcherBehind from './watcher-behind.ts';
import watchesNotClosed from './watches-not-closed.ts';

/** Causes of etcd problems. Of causes that explain the same findings, the first is shown. */
export const causes: readonly Cause[] = [
	alarmLeft,
	spaceUsedUp,
	apiServerEndpoints,
	defragmentation,
	memberPauses,
	databaseBlocked,
	certificateExpired,
	ownCluster,
	swappedData,
	copiedData,
	dataCorrupt,
	membersLeftFromRestore,
	memberNeverStarted,
	forcedNewCluster,
	notAMember,
	versionsApart,
	peerCertificate,
	peerNames,
	peerAddressChanged,
	clientPortSilent,
	memberRestarted,
	peerLinkBroken,
	watchesNotClosed,
	clientRejected,
	clientOverload,
	advertisedUrlWrong,
	advertisedNameUncertified,
	gatewayClosed,
	behindProxy,
	proxyBroken,
	slowDisk,
	electionsTooSlow,
	alarmActive,
	networkLossy,
	memberDown,
	memberStarved,
	slowNetwork,
	leaderUnstable,
	accessRefused,
	clientBusy,
	watcherBehind,
	requestsFail,
];
