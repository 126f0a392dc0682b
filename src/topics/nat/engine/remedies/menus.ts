import type { RemedyId } from './remedies.ts';

/** Location of a remedy's setting in a product, as its vendor documents it. */
export interface ProductMenuPath {
  readonly product: string;
  /** Names in the menus, from the outside in, or a command. */
  readonly path: string;
  /** URL of the documentation or source file. */
  readonly source: string;
}

const PFSENSE = 'https://github.com/pfsense/docs/blob/master/source';
const OPNSENSE = 'https://docs.opnsense.org/manual/nat.html';
const LUCI = 'https://github.com/openwrt/luci/blob/master/applications';

export const PRODUCT_MENUS: Partial<Record<RemedyId, readonly ProductMenuPath[]>> = {
  'host-network': [
    {
      product: 'Docker',
      path: 'docker run --network host',
      source: 'https://docs.docker.com/engine/network/drivers/host/',
    },
  ],
  ask: [
    {
      product: 'OpenWrt',
      path: 'Services › UPnP (package luci-app-upnp)',
      source: `${LUCI}/luci-app-upnp/root/usr/share/luci/menu.d/luci-app-upnp.json`,
    },
    {
      product: 'pfSense',
      path: 'Services › UPnP & NAT-PMP',
      source: `${PFSENSE}/services/configuring-upnp-and-nat-pmp.rst`,
    },
    {
      product: 'OPNsense',
      path: 'Services › UPnP IGD & PCP (plugin os-upnp)',
      source:
        'https://github.com/opnsense/plugins/blob/master/net/upnp/src/opnsense/mvc/app/models/OPNsense/UPnP/Menu/Menu.xml',
    },
    {
      product: 'MikroTik',
      path: '/ip upnp set enabled=yes',
      source: 'https://help.mikrotik.com/docs/display/ROS/UPnP',
    },
  ],
  'static-port': [
    {
      product: 'pfSense',
      path: 'Firewall › NAT › Outbound: Hybrid, and a rule with Static Port',
      source: `${PFSENSE}/nat/static-port.rst`,
    },
    {
      product: 'OPNsense',
      path: 'Firewall › NAT › Outbound: Hybrid, and a rule with Static-port',
      source: OPNSENSE,
    },
  ],
  forward: [
    {
      product: 'FRITZ!Box',
      path: 'Internet › Permit Access › Port Sharing',
      source: 'https://service.avm.de/help/en/FRITZ-Box-7530/019p2/hilfe_portfreigabe',
    },
    {
      product: 'OpenWrt',
      path: 'Network › Firewall › Port Forwards',
      source: `${LUCI}/luci-app-firewall/root/usr/share/luci/menu.d/luci-app-firewall.json`,
    },
    {
      product: 'pfSense',
      path: 'Firewall › NAT › Port Forward',
      source: `${PFSENSE}/nat/forwarding-ports-with-pfsense.rst`,
    },
    {
      product: 'OPNsense',
      path: 'Firewall › NAT › Destination NAT (Port Forward)',
      source: OPNSENSE,
    },
  ],
};
