// `kubelab why`: says why an object is in its state, or lists the root causes in a namespace or the whole cluster.
import type { WhyArguments } from './arguments.ts';
import { type Asking, call, jsonLines, type Printed } from './questions.ts';
import { customResourceOf, keyOf, mustExist, type Target, targetOf } from './targets.ts';
import { constructionLines, problemLines } from './problem-lines.ts';
import { answerJson, reportJson } from './why-json.ts';
import { remedyLines, whyLines } from './why-lines.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import { boxOfController, boxOfObject } from '../../pictures/inside/box-address.ts';
import { boxFile } from '../../pictures/inside/box-file.ts';
import { sentenceText } from '../../pictures/sequence/texts.ts';
import { namespaceRemedy } from '../../base/text/remedy.ts';

const NO_INSIDE =
  '--picture draws a pod, a workload, a node or a controller, for example pod/web or controller/replicaset';
const HIDDEN = 'A drill hides the causes until it ends.';

export function* why(args: WhyArguments, namespace: string): Asking<Printed> {
  const { object: word, picture, format } = args;
  if (word === undefined) return yield* listProblems(args);
  const controller = boxOfController(word);
  if (picture !== undefined && controller !== undefined) return yield* withPicture(controller, picture);
  const isEtcd = /^etcd([/-]|$)/.test(word);
  if (isEtcd && picture !== undefined) throw new Error(NO_INSIDE);
  if (isEtcd) return yield* whyEtcd(word.replace(/^etcd-/, 'etcd/etcd-'), format);
  const custom = yield* customResourceOf(word);
  const target = targetOf(word, namespace, custom);
  const collection = custom === undefined ? target.resource.plural : `${custom.plural}.${custom.group}`;
  const object = `${collection}/${keyOf(target)}`;
  const isNamespace = collection === 'namespaces';
  // The answer about a namespace ends with the whole list of its problems.
  const answer = yield* call('why', { object: isNamespace ? `itself:${object}` : object });
  try {
    if (answer === undefined) yield* mustExist(target);
  } catch (error) {
    if (!String(error).includes('not found')) throw error;
    return yield* whyMissing({ target, object, error }, picture);
  }
  const rejected = yield* call('why', { object: `rejected:${object}` });
  const report = isNamespace ? yield* call('problemReport', { namespace: target.name }) : undefined;
  if (format === 'json') {
    const facts = {
      ...(answer && answerJson(answer)),
      rejectedWrite: rejected?.text,
      ...(isNamespace && reportJson(report)),
    };
    return { lines: jsonLines(facts), exitCode: 0 };
  }
  const lines = [
    ...(answer === undefined ? [`${word} has no known problem.`] : [...whyLines(answer), ...remedyLines(answer)]),
    ...(rejected === undefined ? [] : whyLines(rejected)),
    ...(report === undefined ? [] : ['', ...problemLines(report, target.name)]),
  ];
  return picture === undefined ? { lines, exitCode: 0 } : yield* withPicture(boxOfObject(object), picture, lines);
}

function* listProblems({ namespace, format }: WhyArguments): Asking<Printed> {
  if (namespace !== undefined) yield* mustExist(targetOf(`namespace/${namespace}`, ''));
  const report = yield* call('problemReport', namespace === undefined ? {} : { namespace });
  if (format === 'json') return { lines: jsonLines(reportJson(report)), exitCode: 0 };
  return { lines: report === undefined ? [HIDDEN] : problemLines(report, namespace), exitCode: 0 };
}

/** A cluster that is not built that far has no objects at all, not even a namespace. */
function* mustHaveApiServer(): Asking<void> {
  const construction = (yield* call('problemReport', {}))?.construction;
  if (construction === undefined || construction.parts.api === 'running') return;
  throw new Error(
    ['this cluster has no API server yet, and so no objects.', ...constructionLines(construction)].join('\n'),
  );
}

interface Missing {
  readonly target: Target;
  /** `plural/namespace/name` or `plural/name`. */
  readonly object: string;
  readonly error: unknown;
}

/** Throws an error that says what became of the object, unless a picture of it can still be drawn. */
function* whyMissing({ target, object, error }: Missing, picture: string | undefined): Asking<Printed> {
  const { namespace } = target;
  const lacksNamespace =
    namespace !== undefined && (yield* call('why', { object: `namespaces/${namespace}` })) === undefined;
  if (lacksNamespace) yield* mustHaveApiServer();
  const remedy = lacksNamespace ? namespaceRemedy(namespace) : undefined;
  if (remedy !== undefined)
    throw new Error([`namespaces "${namespace}" not found`, ...remedyLines({ remedy })].join('\n'), { cause: error });
  const reason = yield* call('why', { object: `rejected:${object}` });
  const address = boxOfObject(object);
  // A deleted pod still has its records.
  if (
    picture !== undefined &&
    reason === undefined &&
    address !== undefined &&
    (yield* call('box', { address })) !== undefined
  )
    return yield* withPicture(address, picture);
  const end = reason ?? (yield* call('why', { object: `deleted:${object}` }));
  throw end === undefined ? error : new Error(`${target.resource.kind} ${target.name} does not exist. ${end.text}`);
}

/** Without `lines`, it prints the sentence of the box. */
function* withPicture(address: BoxAddress | undefined, path: string, lines?: readonly string[]): Asking<Printed> {
  if (address === undefined) throw new Error(NO_INSIDE);
  const box = yield* call('box', { address });
  if (box === undefined) {
    const missing = `There is no ${address.kind}${address.name === '' ? '' : ` "${address.name}"`} to draw, so ${path} was not written.`;
    return { lines: [...(lines ?? []), missing], exitCode: 1 };
  }
  const said = lines ?? [sentenceText(box.point.sentence)];
  return {
    lines: [...said, `Wrote the picture of ${box.title} to ${path}.`],
    exitCode: 0,
    svg: { path, text: boxFile(box) },
  };
}

function* whyEtcd(object: string, format: WhyArguments['format']): Asking<Printed> {
  const answer = yield* call('why', { object });
  if (answer === undefined)
    throw new Error(`etcd has no member "${object.slice('etcd/'.length)}". "kubelab why etcd" lists its members`);
  return { lines: format === 'json' ? jsonLines(answerJson(answer)) : whyLines(answer), exitCode: 0 };
}
