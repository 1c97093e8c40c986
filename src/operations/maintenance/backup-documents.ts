import { t } from '../../base/localize.ts';
import { pruneScript } from './prune-script.ts';

/** Whether a path needs no quoting in YAML, systemd units, and shells. */
export function isPlainFolder(folder: string): boolean {
	return /^(\/[\w][\w.-]*)+$/.test(folder);
}

export interface BackupOptions {
	/** Destination folder on the node or host; must satisfy `isPlainFolder`. */
	readonly folder: string;
	/** Files are deleted after this number of days. */
	readonly days: number;
	/** Image that contains etcdctl: that of the cluster's etcd. */
	readonly image: string;
}

/** Defaults. A client of another version can also save snapshots. */
export const usualBackup: BackupOptions = {
	folder: '/var/backups/etcd',
	days: 7,
	image: 'registry.k8s.io/etcd:3.6.5-0',
};

/** etcdctl waits forever for a member that is down, and the next job waits for it. Quorum default. */
const maxSeconds = 3600;

/**
 * A CronJob that saves a snapshot of the local member every six hours with kubeadm's certificates. etcd images have had no
 * shell since 3.6, so the pod name is part of the file name, and the script that deletes old files gets a static BusyBox. A
 * refusal of that script is not retried, because each attempt would add a snapshot.
 */
export function backupCronJob({ folder, days, image }: BackupOptions): string {
	const script = `/tools/busybox --install -s /tools\nPATH=$PATH:/tools\n${pruneScript('/backup', days, folder)}`;
	return `# ${t('Runs on one control plane node and uses the certificates that kubeadm stores there. The files contain all secrets of the cluster.')}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: etcd-snapshot
  namespace: kube-system
spec:
  schedule: '17 */6 * * *'
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: ${maxSeconds}
      backoffLimit: 2
      podFailurePolicy:
        rules:
          - action: FailJob
            onExitCodes: { containerName: prune, operator: NotIn, values: [0] }
      template:
        spec:
          restartPolicy: Never
          hostNetwork: true
          nodeSelector:
            node-role.kubernetes.io/control-plane: ''
          tolerations:
            - key: node-role.kubernetes.io/control-plane
              effect: NoSchedule
          initContainers:
            - name: save
              image: ${image}
              env:
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
              command:
                - etcdctl
                - --endpoints=https://127.0.0.1:2379
                - --cacert=/etc/kubernetes/pki/etcd/ca.crt
                - --cert=/etc/kubernetes/pki/etcd/healthcheck-client.crt
                - --key=/etc/kubernetes/pki/etcd/healthcheck-client.key
                - snapshot
                - save
                - /backup/$(POD_NAME).db
              volumeMounts:
                - name: certificates
                  mountPath: /etc/kubernetes/pki/etcd
                  readOnly: true
                - name: backup
                  mountPath: /backup
            - name: tools
              image: busybox:1.37-musl
              command: [cp, /bin/busybox, /tools/busybox]
              volumeMounts:
                - name: tools
                  mountPath: /tools
          containers:
            # ${pruneComment()}
            - name: prune
              image: ${image}
              env:
                - { name: ETCDCTL_ENDPOINTS, value: 'https://127.0.0.1:2379' }
                - { name: ETCDCTL_CACERT, value: /etc/kubernetes/pki/etcd/ca.crt }
                - { name: ETCDCTL_CERT, value: /etc/kubernetes/pki/etcd/healthcheck-client.crt }
                - { name: ETCDCTL_KEY, value: /etc/kubernetes/pki/etcd/healthcheck-client.key }
              command:
                - /tools/busybox
                - sh
                - -c
                - |
${script.trimEnd().replace(/^(?=.)/gm, ' '.repeat(18))}
              volumeMounts:
                - name: certificates
                  mountPath: /etc/kubernetes/pki/etcd
                  readOnly: true
                - name: backup
                  mountPath: /backup
                - name: tools
                  mountPath: /tools
          volumes:
            - name: tools
              emptyDir: {}
            - name: certificates
              hostPath:
                path: /etc/kubernetes/pki/etcd
                type: Directory
            - name: backup
              hostPath:
                path: ${JSON.stringify(folder)}
                type: DirectoryOrCreate
`;
}

/** A systemd service, its timer and its script for a host with etcdctl; three files in one text, each after its name. */
export function backupTimer({ folder, days }: Pick<BackupOptions, 'folder' | 'days'>): string {
	return `# /etc/systemd/system/etcd-snapshot.service
# ${t('The files contain all secrets of the cluster. Only root must have access to the folder.')}
[Unit]
Description=Save a snapshot of etcd

[Service]
Type=oneshot
TimeoutStartSec=${maxSeconds}
UMask=0077
Environment=ETCDCTL_API=3
Environment=ETCDCTL_ENDPOINTS=https://127.0.0.1:2379
Environment=ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
Environment=ETCDCTL_CERT=/etc/kubernetes/pki/etcd/healthcheck-client.crt
Environment=ETCDCTL_KEY=/etc/kubernetes/pki/etcd/healthcheck-client.key
ExecStartPre=/bin/mkdir -p ${folder}
ExecStart=/bin/sh -c 'exec etcdctl snapshot save "${folder}/etcd-snapshot-$$(date -u +%%Y%%m%%dT%%H%%M%%SZ).db"'
ExecStartPost=/bin/sh /etc/etcd-snapshot-prune.sh

# /etc/systemd/system/etcd-snapshot.timer
[Unit]
Description=Save a snapshot of etcd every six hours

[Timer]
OnCalendar=*-*-* 00/6:17:00
RandomizedDelaySec=5min
Persistent=true

[Install]
WantedBy=timers.target

# /etc/etcd-snapshot-prune.sh
# ${pruneComment()}
${pruneScript(folder, days)}`;
}

function pruneComment(): string {
	return t('Old snapshots are deleted only after a new one is saved, and only if the members have the same data.');
}
