// The runtime serves exec, attach or port-forward.
import type { SpanRow } from '../../view-model/picture-types.ts';
import { subjectOf } from '../actors.ts';
import { defineStepRule } from '../step-rule.ts';
import { securityText, variableSentences } from '../container-settings.ts';
import { messageOf } from '../messages.ts';
import { suppliesText } from '../pod-evidence.ts';
import { kubeletAndRuntime, podAt } from '../pod-work.ts';
import type { SpanTree } from '../span-tree.ts';
import { nameOf, say } from '../wording.ts';
import { decisionCells } from './observed.ts';

const ACTIVITIES: Readonly<Record<string, string>> = {
  exec: 'ran your command in',
  attach: 'attached you to',
  connect: 'connected you to',
};

export const session = defineStepRule({
  find: (span) =>
    span.kind === 'runtime' && span.verb in ACTIVITIES && span.object.startsWith('pods/')
      ? [{ span, topic: `${span.verb} ${span.code}`, writes: [] }]
      : undefined,
  describe([{ span }], tree) {
    const [kubelet, runtime] = kubeletAndRuntime(span);
    const pod = span.object.split(/[/:]/).slice(0, 3).join('/');
    const call = messageOf(tree, span);
    const isFailed = span.code > 0;
    const result = span.verb === 'connect' ? 'could not connect you to' : `reported exit code ${span.code} from`;
    const { security, note } = span.verb === 'exec' ? surroundings(tree, span) : {};
    return {
      ...(isFailed && { isFailed }),
      actors: [runtime, kubelet],
      sentence: say`${subjectOf(runtime)} ${isFailed ? result : (ACTIVITIES[span.verb] ?? '')} pod ${nameOf(pod)}.${security ? ` The securityContext runs commands ${security}.` : ''}`,
      note,
      evidence: { cells: decisionCells(tree, span) },
      messages: [
        { ...call, span: span.cause, from: { part: 'api' }, to: kubelet },
        { ...call, ...(isFailed && { isFailed }) },
      ],
      objects: [pod],
    };
  },
});

/** What a command inherits from its container. */
function surroundings(tree: SpanTree, span: SpanRow): { readonly security?: string; readonly note?: string } {
  const pod = podAt(tree, span);
  const container = pod?.spec.containers
    .concat(pod.spec.initContainers ?? [])
    .find(({ name }) => name === span.object.split('/')[3]);
  if (pod === undefined || container === undefined) return {};
  const start = tree.source
    .podRecords(pod.metadata.uid)
    .filter((record) => record.kind === 'start')
    .findLast(({ name, atUs }) => name === container.name && atUs <= span.startUs);
  const rule = container.securityContext?.readOnlyRootFilesystem
    ? `With readOnlyRootFilesystem, container ${container.name} can write files only to its volumes.`
    : `The command sees the files and variables of container ${container.name}.`;
  const supplies = suppliesText(pod, [{ name: container.name, sources: start?.sources }], () =>
    Object.values(variableSentences(container)).filter(Boolean),
  );
  return { security: securityText(pod, container), note: `${rule} ${supplies}`.trim() };
}
