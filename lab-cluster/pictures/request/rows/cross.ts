// The one cross: which block gets it, and what it says there.
import { inFull, toned } from '../../inside/kit/canvas.ts';
import type { RequestCause } from '../cause-types.ts';
import { chosenPod, type Connection, isFromOutside } from '../connections.ts';
import { causeText } from '../request-text.ts';
import type { RequestPath } from '../request-types.ts';
import type { Block, Row } from './row-types.ts';

/** Undefined if the request did not die in this call. */
export function crossedRow(path: RequestPath, call: Connection): Row['kind'] | undefined {
  const { failure } = path;
  if (failure?.call !== call.number) return undefined;
  const { station = 'server' } = failure;
  if (station === 'entry' && isFromOutside(path, call)) return station;
  const receiver = (chosenPod(call) ?? call.host) === undefined ? 'end' : 'server';
  if (station === 'port' || station === 'server' || station === 'answer') return receiver;
  if (station === 'route') return call.route === undefined ? receiver : station;
  return station === 'lookup' || call[station] === undefined ? 'end' : station;
}

/** The chips of the Service and the pod then show both ports. */
export function blamesTargetPort({ failure }: RequestPath, call: Connection): boolean {
  const isShown = failure?.call === call.number && call.service?.targetPort !== undefined;
  return isShown && failure.cause.fields?.[0].place?.path.at(-1) === 'targetPort';
}

/** A pod keeps its own colour. */
export function withCross(block: Block, cause: RequestCause, { hasDetail }: { readonly hasDetail: boolean }): Block {
  const tone = 'bad';
  const { detail = '' } = cause;
  const isSaid = [block.bottom, ...block.lines].some((line) => inFull(line?.words).includes(detail));
  const others = block.lines.filter(({ words }, index) => index === 0 || !detail.startsWith(inFull(words)));
  return {
    ...block,
    ...(block.pod === undefined && { tone, form: 'acting' }),
    label: `${block.label} ${causeText(cause)}`,
    top: { words: cause.label, tone, isSolid: true, isCross: true },
    lines: hasDetail && !isSaid ? [...others, { words: detail, look: toned(tone), maxLines: 9 }] : block.lines,
  };
}
