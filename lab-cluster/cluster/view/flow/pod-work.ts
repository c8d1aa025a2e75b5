// What the cards of the kubelet share: its calls of the runtime, and its reports about a pod.
import { listed } from '../../../base/text/phrases.ts';
import type { Actor, EvidenceCell, FlowStep } from '../../../clients/drawing/flow-types.ts';
import type { SpanRow } from '../picture-types.ts';
import type { Acts } from './card.ts';
import { endOf, type SpanTree } from './span-tree.ts';
import { brief, cell, code, distinct, durationText, nameOf, say, strong } from './wording.ts';

export function isPodSync({ kind, component, object }: SpanRow): boolean {
  return kind === 'sync' && component.startsWith('kubelet/') && object.startsWith('pods/');
}

/** The pod of a kubelet's sync, or of the runtime's work on a container. */
export function podOf({ object }: SpanRow): string {
  return object.split('/', 3).join('/');
}

/** Whether the simulation only assumes how the pods of a span's object behave. */
export function isAssumedAt({ source }: SpanTree, { object, startUs }: SpanRow): boolean {
  const stored = source.objectAt(object, startUs);
  return stored !== undefined && source.isAssumed(stored);
}

export function kubeletAndRuntime({ host }: SpanRow): readonly [Actor, Actor] {
  return [
    { part: 'kubelet', machine: host },
    { part: 'runtime', machine: host },
  ];
}

/** The picture shows what the runtime did only after the kubelet's next report. */
export function reportedUs(tree: SpanTree, pod: string, span: SpanRow): number {
  const next = tree.workOn(pod).find((each) => each !== span && each.startUs >= span.endUs && tree.writes(each).length > 0);
  return endOf((next && tree.writes(next)[0]?.commit) ?? span);
}

/** Sandbox, address, pull and start, as far as the runtime got. */
export function runtimeCells(calls: readonly SpanRow[]): readonly EvidenceCell[] {
  const sandbox = calls.find(({ verb }) => verb === 'sandbox');
  const pulls = calls.filter(({ verb }) => verb === 'pull');
  const pull = pulls.find((each) => each.code > 0) ?? pulls[0];
  const started = distinct(calls.filter((each) => each.verb === 'start' && each.code === 0).map(({ object }) => nameOf(object)));
  const took = (span: SpanRow): string => durationText(endOf(span) - span.startUs);
  const cells: EvidenceCell[] = [];
  if (sandbox !== undefined) {
    if (sandbox.code > 0) return [cell('Sandbox', 'not created', 'failed')];
    const [, address] = /address (\S+)/.exec(sandbox.decided) ?? [];
    cells.push(
      cell('Sandbox', `made in ${took(sandbox)}`, 'passed'),
      cell('IP address', address ? code(address) : 'same as the node', 'passed'),
    );
  }
  if (pull !== undefined) {
    const facts = pull.code > 0 ? [] : [/[\d.]+ MB/.exec(pull.saw)?.[0].replace('.0', ''), took(pull)];
    cells.push(cell('Pull', [brief(nameOf(pull.object), 24), ...facts].filter(Boolean).join(', '), pull.code > 0 ? 'failed' : 'passed'));
  } else if (started.length > 0) cells.push(cell('Pull', 'already on the node', 'skipped'));
  if (started.length > 0)
    cells.push(cell('Start', started.length === 1 ? `container ${started[0]}` : `${started.length} containers`, 'passed'));
  return cells;
}

export function podsSummary(acts: Acts, did: string): Pick<FlowStep, 'summary'> {
  const count = distinct(acts.map(({ span }) => podOf(span))).length;
  const isOneNode = acts.every(({ span }) => span.host === acts[0].span.host);
  return count > 1 ? { summary: say`The ${strong(isOneNode ? 'kubelet' : 'kubelets')} ${did} ${count} pods.` } : {};
}

/** A sentence about the pods of all acts but the first, or an empty text. */
export function otherPods([first, ...rest]: Acts, opening = 'The same happened to'): string {
  const others = rest.filter(({ span }) => podOf(span) !== podOf(first.span));
  const count = distinct(others.map(({ span }) => podOf(span))).length;
  const nodes = distinct(others.map(({ span }) => span.host)).sort();
  if (count === 0) return '';
  return `${opening} ${count} more ${count === 1 ? 'pod' : 'pods'}, on ${nodes.length > 3 ? `${nodes.length} nodes` : listed(nodes)}.`;
}
