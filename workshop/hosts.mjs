// Chooses the address of this computer that phones in the room are likeliest to reach.

const WIRELESS = /^(wl|wi-?fi|wireless)/i;
const VIRTUAL = /^(docker|br-|bridge|veth|virbr|vmnet|vbox|u?tun|tap|wg|zt)|virtual|vmware|tailscale|zerotier|vpn/i;
/** Windows calls VirtualBox's host-only adapter `Ethernet 2`, but it has this network by default. */
const VIRTUALBOX_NETWORK = '192.168.56.';

/** @typedef {{address: string, adapter: string}} Host */

/** @param {Host} host */
const rank = ({ address, adapter }) =>
  WIRELESS.test(adapter) ? 0 : VIRTUAL.test(adapter) || address.startsWith(VIRTUALBOX_NETWORK) ? 2 : 1;

/** The hosts under which a server on `host` is reached, the likeliest first. @param {string} host @param {ReturnType<typeof import('node:os').networkInterfaces>} interfaces @returns {Host[]} */
export function hostsOf(host, interfaces) {
  if (!['0.0.0.0', '::'].includes(host)) return [{ address: host.includes(':') ? `[${host}]` : host, adapter: '' }];
  return Object.entries(interfaces)
    .flatMap(([adapter, addresses = []]) => addresses.map((address) => ({ ...address, adapter })))
    .filter(({ family, internal, address }) => family === 'IPv4' && !internal && !address.startsWith('169.254.'))
    .sort((one, other) => rank(one) - rank(other));
}
