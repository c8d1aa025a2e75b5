// What the horizontal pod autoscaler decided in a pass.
import type { MetricSpec, MetricStatus } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { defineDecision } from '../../../base/sim/decision.ts';
import { counted } from '../../../base/text/phrases.ts';

/** The metric that asks for the most pods. */
export interface Reading {
  readonly spec: MetricSpec;
  readonly status: MetricStatus;
}

/** Why the autoscaler does not follow its metric all the way. For `rate`, the value is the size that it allows. */
export interface ScaleLimit {
  readonly rule: 'minReplicas' | 'maxReplicas' | 'stabilizationWindowSeconds' | 'rate';
  readonly value: number;
}

/** The messages are those of the autoscaler's events. */
export type Finding =
  | { readonly type: 'no-target'; readonly message: string }
  | { readonly type: 'no-metric'; readonly message: string; readonly missingRequest: string | undefined }
  | { readonly type: 'zero' }
  | { readonly type: 'out-of-bounds'; readonly limit: ScaleLimit }
  | {
      readonly type: 'measured';
      readonly reading: Reading | undefined;
      readonly desired: number;
      readonly limit: ScaleLimit | undefined;
    };

export interface AutoscalerFacts {
  readonly kind: string;
  readonly name: string;
  readonly current: number;
  readonly finding: Finding;
  readonly scaled: { readonly uid: string | undefined; readonly to: number; readonly message: string } | undefined;
}

export const autoscalerSynced = defineDecision<AutoscalerFacts>({
  name: 'pod-autoscaler.sync',
  outcome: ({ finding, scaled }) => (scaled ? 'acted' : 'message' in finding ? 'failed' : 'unchanged'),
  words: ({ kind, name, current, finding, scaled }) => ({
    did: scaled && `scaled ${name} from ${current} to ${scaled.to}: ${scaled.message}`,
    saw: `${kind} ${name} with ${counted(current, 'replica')}`,
    decided: scaled ? `scale to ${scaled.to}` : idleText(finding, name),
  }),
});

function idleText(finding: Finding, name: string): string {
  switch (finding.type) {
    case 'no-target':
      return `try again in 15 s, because ${finding.message}`;
    case 'no-metric':
      return `change nothing, because ${finding.message}`;
    case 'zero':
      return `leave ${name} alone, because it is scaled to zero`;
    case 'out-of-bounds':
    case 'measured':
      return 'change nothing';
  }
}
