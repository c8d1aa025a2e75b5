// Words the requests of a pass, for the station Write and its arrows.
import { upperFirst } from '../../../base/text/phrases.ts';
import type { Words } from '../../../pictures/inside/lane-types.ts';
import type { StationRow, Stations } from '../../../pictures/inside/loop/loop-types.ts';
import { objectionWords } from '../../../components/apiserver/admission/decisions.ts';
import { kindOf, titleOfAll } from '../../request-flow/wording.ts';
import { parseObject } from '../../view-model/titles.ts';
import type { Write } from './pass.ts';
import type { Story } from './story.ts';

export function writeWords({
  source: { catalog },
  shown,
}: Story): Pick<Stations, 'request' | 'reply'> & { readonly rows: readonly StationRow[] } {
  const main = shown?.failed ?? shown?.writes[0];
  if (shown === undefined || main === undefined)
    return {
      rows: shown?.isOver ? [{ words: 'nothing written', tone: 'idle' }] : [],
      request: undefined,
      reply: undefined,
    };
  const groups = new Map<string, Write[]>();
  for (const write of new Set([main, ...shown.writes])) {
    const { plural, subresource } = parseObject(write.span.object, catalog);
    const key = `${write.span.verb} ${plural} ${subresource}`;
    groups.set(key, [...(groups.get(key) ?? []), write]);
  }
  const activities = [...groups.values()].map((writes): readonly string[] => {
    const [{ span, object } = main] = writes;
    const { subresource } = parseObject(span.object, catalog);
    const kind = kindOf(object, catalog);
    const verb = span.verb === 'deletecollection' ? 'delete all' : span.verb;
    if (subresource !== '') return [`${verb} the ${kind}’s ${subresource}`, `${verb} ${subresource}`];
    if (span.verb === 'deletecollection') return [`${verb} ${parseObject(object, catalog).plural}`, verb];
    // Objects with generated names have the same one in the trace.
    const objects = writes.map((write, index) => (verb === 'create' ? `${write.object}${index}` : write.object));
    return new Set(objects).size > 1
      ? [`${verb} ${titleOfAll(objects, catalog)}`]
      : [`${verb} 1 ${kind}`, `${verb} ${kind}`];
  });
  const rows = activities.map((words): StationRow => ({ words: words.map(upperFirst), isStrong: true }));
  const { code, refusal } = main;
  if (shown.failed === undefined) {
    const isAnswered = shown.writes.every((write) => write.code !== undefined);
    const reply =
      code === undefined
        ? undefined
        : { words: `${code} ${code === 201 ? 'Created' : code === 202 ? 'Accepted' : 'OK'}` };
    return {
      rows: [...rows, { words: isAnswered ? 'accepted' : 'not answered yet', tone: 'idle' }],
      request: activities[0],
      reply,
    };
  }
  // A conflict or a missing object is routine for a controller.
  const tone = code === 409 || code === 404 ? 'warn' : 'bad';
  const words = code === 0 ? 'no answer' : [`${code} ${refusal?.status.reason ?? ''}`.trim(), String(code)];
  return {
    rows: rows.toSpliced(1, 0, { words: failureWords(main), tone }),
    request: activities[0],
    reply: { words, tone },
  };
}

function failureWords({ code, refusal }: Write): Words {
  if (refusal === undefined) return code === 0 ? 'no answer' : 'refused';
  const { objection, status } = refusal;
  if (objection) return objection.type === 'quotaExceeded' ? 'exceeded quota' : objectionWords(objection).short;
  return status.reason === 'Conflict' ? 'outdated version' : (status.reason ?? 'refused');
}
