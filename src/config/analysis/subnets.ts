import { automaticIfOnly } from './automatic-fix.ts';
import { setFix, type ScalarSite } from './config-tree.ts';
import type { Fix } from '../../model/fix.ts';
import { t } from '../../base/localize.ts';
import { parseSubnet, type Subnet } from '../../base/formats/ip.ts';

/** Parses one subnet, or a dual-stack pair separated by a comma, and finds errors in it. */
export function subnetListOf(site: ScalarSite): {
	readonly subnets: readonly Subnet[];
	readonly problem?: string;
	readonly fix?: Fix | undefined;
} {
	const subnets = site.text.split(',').map(parseSubnet);
	const known = subnets.filter(subnet => subnet !== undefined);
	if (known.length < subnets.length) {
		const tight = site.text.replace(/\s+/g, '');
		const isTight = tight !== site.text && tight.split(',').every(part => parseSubnet(part));
		const fix = isTight ? setFix(t('Use "{0}"', tight), site, tight) : undefined;
		// A space inside an address can stand for a missing character.
		const isClear = !/[^\s,]\s+[^\s,]/.test(site.text);
		return {
			subnets: [],
			problem: t('"{0}" is not a list of subnets.', site.text),
			fix: automaticIfOnly(isClear, fix),
		};
	}
	const isDual = known.length === 2 && known[0]?.width !== known[1]?.width;
	return known.length > 2 || (known.length === 2 && !isDual)
		? { subnets: known, problem: t('Two subnets must be one IPv4 and one IPv6 subnet.') }
		: { subnets: known };
}
