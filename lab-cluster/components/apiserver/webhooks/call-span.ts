// Ends the span of a call to a webhook, with the facts for the cluster view.
import type { WebhookDetail } from '../../../api/admissionregistration/webhook-detail.ts';
import type { ClientConfig } from '../../../api/admissionregistration/webhooks.ts';
import type { Context, Sim } from '../../../base/sim/sim.ts';
import type { Way } from './post-review.ts';
import { webhookCalled } from '../decisions.ts';

export type CallFacts = Pick<WebhookDetail, 'webhook' | 'configuration' | 'type' | 'verdict'> &
  Partial<Pick<WebhookDetail, 'message' | 'patch' | 'warnings' | 'isReinvocation'>>;

/** The trace keeps many spans, and an answer can have megabytes. */
const MAX_CHARACTERS = 4_000;
const MAX_WARNINGS = 10;

export function endCallSpan(sim: Sim, span: Context, { service }: ClientConfig, way: Way, facts: CallFacts): void {
  const { url, place, code, tookMs } = way;
  const { webhook, configuration, type, verdict, patch, warnings = [], isReinvocation = false } = facts;
  const message = shortened(facts.message ?? '');
  const detail: WebhookDetail = {
    ...{ webhook, configuration, type, url, where: place.type, verdict, message, isReinvocation },
    ...(place.type === 'pod' && { pod: place.pod }),
    ...(service !== undefined && { service: `${service.namespace}/${service.name}` }),
    ...(patch !== undefined && { patch: shortened(patch) }),
    warnings: warnings.slice(0, MAX_WARNINGS).map(shortened),
    durationMs: Math.round(tookMs * 10) / 10,
  };
  sim.trace.end(span, { ...webhookCalled({ call: detail, code }), code, detail });
}

/** Copies the characters, because a part of a text keeps the whole text in memory. */
function shortened(text: string): string {
  return text.length <= MAX_CHARACTERS ? text : `${text.slice(0, MAX_CHARACTERS).split('').join('')}…`;
}
