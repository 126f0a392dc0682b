import type { TextKind } from '#paste/kind.ts';

const kinds: readonly TextKind[] = [
  {
    id: 'nat',
    order: 30,
    figure: 'Yours',
    section: 'in-practice-fixing-a-failed-connection',
    title: 'netcheck, SDP',
    question: 'Why don’t two hosts connect?',
    highlight: 'MappingVariesByDestIP: true',
    sample: `Report:
	* UDP: true
	* IPv4: yes, 203.0.113.7:41641
	* IPv6: no, but OS has support
	* MappingVariesByDestIP: true
	* PortMapping: `,
    loadGrammar: async () => (await import('./grammar.ts')).reading,
  },
];

export default kinds;
