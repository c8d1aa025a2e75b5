// The sentences that only quote a condition or a warning, for unexplained.ts.
import type { Condition, KubeObject } from '../../../api/shared/object/object.ts';
import { inCluster } from '../../../base/text/repair-harm.ts';
import { defineCauses } from '../diagnosis.ts';
import { inNamespace, quoted } from '../words.ts';

export interface QuotedEvent {
  readonly reason: string | undefined;
  readonly message: string;
}

export const unexplainedCauses = defineCauses({
  reported({
    object,
    condition,
    warning,
  }: {
    object: KubeObject;
    condition: Condition | undefined;
    warning: QuotedEvent | undefined;
  }) {
    const detail = condition?.message || condition?.reason;
    const [first = 'no condition or warning says why', ...others] = [
      ...(condition === undefined
        ? []
        : [`its condition ${condition.type} is ${condition.status}${detail ? ` (${quoted(detail)})` : ''}`]),
      ...(warning === undefined ? [] : [`its last warning was ${warningText(warning)}`]),
    ];
    const { kind, metadata } = object;
    return {
      because: `${first}, and kubelab does not know more`,
      steps: others.map((other) => `Also, ${other}`),
      next: inCluster(
        'Read its events',
        `kubectl describe ${kind.toLowerCase()} ${metadata.name}${inNamespace(metadata)}`,
      ),
    };
  },
});

export function warningText({ reason = 'unnamed', message }: QuotedEvent): string {
  return `${reason} (${quoted(message.replace(/:$/, ''))})`;
}

export const conditionCauses = defineCauses({
  unmet({
    object: { apiVersion, kind, metadata },
    condition,
    problem,
  }: {
    object: KubeObject;
    condition: string;
    problem: string;
  }) {
    const resource = `${kind.toLowerCase().split('.')[0]}.${apiVersion.split('/')[0]}`;
    return {
      state: `${condition.startsWith('not ') ? 'is' : 'reports'} ${condition}`,
      because: problem.replace(/\.$/, ''),
      next: inCluster('', `kubectl describe ${resource} ${metadata.name}${inNamespace(metadata)}`),
    };
  },
});
