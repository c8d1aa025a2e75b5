// The API server records its calls of webhooks. The view shows each call as a step of the webhook.
import type { SpanRow } from '../../lab-cluster/index.ts';

type Call = NonNullable<SpanRow['webhook']>;

/** `code` marks the step as failed, though a webhook denies a request with HTTP 200. */
const verdicts: Readonly<Record<Call['verdict'], { readonly word: string; readonly did: string; readonly code?: number }>> = {
  allowed: { word: 'allow', did: 'allowed the request' },
  patched: { word: 'change', did: 'changed the object' },
  denied: { word: 'deny', did: 'denied the request', code: 403 },
  failed: { word: 'fail on', did: 'gave no valid answer', code: 500 },
  ignored: { word: 'fail on', did: 'gave no valid answer, which its failurePolicy ignores' },
  converted: { word: 'convert', did: 'converted the object' },
};

export function asStepOfWebhook(span: SpanRow): SpanRow {
  if (span.kind !== 'webhook') return span;
  if (span.webhook === undefined) return { ...span, component: 'webhook/', did: 'has not answered yet' };
  const { webhook, verdict, message, patch = '', isReinvocation } = span.webhook;
  const { word, did, code = 0 } = verdicts[verdict];
  const reason = message === '' || verdict === 'ignored' ? '' : `: ${message.replace(/^failed to call webhook: (?:Post "[^"]*": )?/, '')}`;
  const text = `${placeText(span.webhook)}${did}${isReinvocation ? ' in a second call' : ''}${reason}`;
  return { ...span, component: `webhook/${webhook}`, verb: word, did: text, wrote: patch, code };
}

function placeText({ where, pod }: Call): string {
  return where === 'computer' ? 'on this computer ' : pod === undefined ? '' : `in pod ${pod} `;
}

export function isCall({ spans }: { readonly spans: readonly SpanRow[] }): boolean {
  return spans[0]?.kind === 'webhook';
}
