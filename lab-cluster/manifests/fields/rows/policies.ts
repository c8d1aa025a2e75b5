// The rows of a NetworkPolicy.
import { listed } from '../../../base/text/phrases.ts';
import type { Actor } from '../../../pictures/field-actors.ts';
import type { Row, Sentences } from '../field-types.ts';
import { type Field, itemsOf, sizeOf, textsOf } from '../field.ts';
import { andTheOthers, label } from '../words/selectors.ts';
import { below, row, rowsOf } from './define.ts';
import { expressionRows } from './expressions.ts';

const AGENT: readonly Actor[] = ['network-agent'];
const PEER = '{ingress[].from[],egress[].to[]}';

/** A list of rules counts only if `policyTypes` names its direction. */
function rule(sentences: Row['sentences']): Row['sentences'] {
  return (f) => {
    const type = f.path[1] === 'ingress' ? 'Ingress' : 'Egress';
    return textsOf(f.at('/spec/policyTypes')).includes(type)
      ? sentences(f)
      : [
          `This has no effect, because policyTypes doesn’t list ${type}.`,
          `${f.owner} ignores this rule, because its policyTypes doesn’t list ${type}.`,
        ];
  };
}

/** `peers` is what a connection comes from or goes to. */
function allows(f: Field, peers: string, exactly = peers): Sentences {
  const direction = f.path[1] === 'ingress' ? 'from' : 'to';
  const ports = sizeOf(f.at(`/spec/${f.path[1]}/${f.path[2]}/ports`)) > 0 ? ', on this rule’s ports' : '';
  return [
    `Allow connections ${direction} ${peers}${ports}.`,
    `For the pods that it selects, ${f.owner} allows connections ${direction} ${exactly}${ports}.`,
  ];
}

function types(f: Field, names: readonly string[]): Sentences | undefined {
  const directions = listed(names.map((name) => (name === 'Ingress' ? 'incoming' : 'outgoing')));
  return names.length === 0
    ? undefined
    : [
        `Block ${directions} connections, unless a policy allows them.`,
        `For the pods that it selects, ${f.owner} blocks ${directions} connections unless a policy allows them. This needs a network plugin that enforces policies.`,
      ];
}

function peerLabel(f: Field): Sentences {
  const labels =
    f.hasSiblings || f.at('../matchExpressions') !== undefined ? 'that match this selector' : 'with this label';
  const exactly = `that have the label ${label(f)}${andTheOthers(f)}`;
  if (f.isIn('namespaceSelector')) {
    const pods = f.at('../../podSelector') === undefined ? 'all pods' : 'the selected pods';
    return allows(f, `${pods} in namespaces ${labels}`, `${pods} in the namespaces ${exactly}`);
  }
  const where = f.at('../../namespaceSelector') === undefined ? 'this namespace' : 'the selected namespaces';
  return allows(f, `pods ${labels} in ${where}`, `the pods that are in ${where} and ${exactly.replace('that ', '')}`);
}

function emptyPeer(f: Field): Sentences | undefined {
  if (sizeOf(f.value) > 0) return undefined;
  if (f.key === 'namespaceSelector')
    return allows(f, `${f.at('podSelector') === undefined ? 'all pods' : 'the selected pods'} in any namespace`);
  return allows(
    f,
    `all pods in ${f.at('namespaceSelector') === undefined ? 'this namespace' : 'the selected namespaces'}`,
  );
}

function port(f: Field): Sentences {
  const one = typeof f.value === 'number' ? `port ${f.text}` : `the port called ${f.text}`;
  const ports = f.at('endPort') === undefined ? one : `ports ${f.text} to ${f.textAt('endPort')}`;
  return [
    `This rule covers ${ports}.`,
    `This rule of ${f.owner} covers ${ports} over ${f.textAt('protocol') || 'TCP'}. For a pod, that means its own port, not that of its Service.`,
  ];
}

export const policyRows: readonly Row[] = rowsOf(
  ['NetworkPolicy'],
  below('spec', [
    row('podSelector', AGENT, 'tag', (f) =>
      sizeOf(f.value) > 0
        ? undefined
        : [
            'The policy applies to every pod in its namespace.',
            `${f.owner} has an empty selector, so it applies to every pod in its namespace.`,
          ],
    ),
    row('podSelector.matchLabels.*', AGENT, 'tag', (f) => [
      `The policy applies to pods with ${f.hasSiblings ? 'all these labels' : 'this label'}${f.see('label')}.`,
      `${f.owner} applies to the pods in its namespace that have the label ${label(f)}${andTheOthers(f)}.`,
    ]),
    ...expressionRows('podSelector', AGENT, 'pod'),
    row('policyTypes', AGENT, 'tag', (f) => types(f, textsOf(f.value))),
    row('policyTypes[]', AGENT, 'tag', (f) => types(f, [f.text])),
    row('{ingress,egress}[]', AGENT, 'tag', (f) =>
      sizeOf(f.value) > 0 ? undefined : rule(() => allows(f, 'anywhere'))(f),
    ),
    row(`${PEER}.{podSelector,namespaceSelector}`, AGENT, 'tag', rule(emptyPeer)),
    row(`${PEER}.{podSelector,namespaceSelector}.matchLabels.*`, AGENT, 'tag', rule(peerLabel)),
    row(
      `${PEER}.ipBlock.cidr`,
      AGENT,
      'tag',
      rule((f) => {
        const range = f.text === '0.0.0.0/0' ? 'any IPv4 address' : `the addresses in ${f.text}`;
        return allows(f, itemsOf(f.at('except')).length === 0 ? range : `${range}, apart from the exceptions`);
      }),
    ),
    row(
      `${PEER}.ipBlock.except[]`,
      AGENT,
      'tag',
      rule((f) => [
        `Leave out the addresses in ${f.text}.`,
        `This entry of ${f.owner} doesn’t cover the addresses in ${f.text}.`,
      ]),
    ),
    row('{ingress,egress}[].ports[].port', AGENT, 'tag', rule(port)),
    row(
      '{ingress,egress}[].ports[].protocol',
      AGENT,
      'tag',
      rule((f) => [`This entry is for ${f.text}.`, `This entry of ${f.owner} covers only ${f.text}.`]),
    ),
  ]),
);
