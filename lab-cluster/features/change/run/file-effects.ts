// Compares what is wrong in the files of the two versions before anything runs, such as a chart that does not render.
import { isIgnored } from '../../../base/causes/ignored.ts';
import { NO_ADVICE, safe } from '../../../base/text/repair-harm.ts';
import { withoutUnreadValues } from '../../../base/text/quoted-input.ts';
import { nameKey } from '../../../manifests/application/object-names.ts';
import { headsOf } from '../../../manifests/project/applications/heads.ts';
import { type ChartPart, isChart } from '../../../manifests/project/installer.ts';
import type { Part } from '../../../manifests/project/project-types.ts';
import type { Release } from '../../../manifests/project/release.ts';
import { relativePath } from '../../../manifests/sources/places.ts';
import { encodingCauses, errorsIn } from '../../try/file-causes.ts';
import { type Found, questionOf, reportedCause } from '../../try/finding.ts';
import { orderCauses } from '../../try/order.ts';
import { linesOfField, type Written } from '../../try/trial.ts';
import type { ChangeEffect, EnvironmentReport, Reason, Side } from '../change-types.ts';
import type { ApplicationPair } from '../touched/touched-types.ts';
import { verdictOn, type Weight } from '../watch/reported.ts';
import type { Sides } from './needs.ts';

/** These show only in a new cluster. */
const OF_FIRST_INSTALL = ['late-namespace', 'late-definition', 'rejected'];

interface FileCause extends Found {
  /** Its part gives no objects, or not all. */
  readonly isFatal: boolean;
}

/** Whether all its new parts can be parsed and rendered. A broken file that stays the same hides no change. */
export function isReadable({ before, after }: ApplicationPair, { parts }: Release): boolean {
  const isOld = (part: Part): boolean =>
    'text' in part && before?.parts.some((old) => 'text' in old && old.text === part.text) === true;
  return parts.every(
    ({ source, isUnreadable }) => !isUnreadable || after?.parts.includes(source) !== true || isOld(source),
  );
}

/**
 * A template that needs a missing dependency is skipped. If only one version skips it, its objects would seem to come
 * or go.
 */
export function skipsOtherTemplates({ before, after }: ApplicationPair): boolean {
  const [old, next] = [before, after].map((application) => application?.parts.find(isChart));
  const skippedIn = ({ rendered: { request } }: ChartPart): readonly string[] =>
    (request.preparation?.skipped ?? []).map((path) => path.slice(request.chart.length));
  const skipsMore = (one: ChartPart, other: ChartPart): boolean =>
    skippedIn(one).some(
      (path) =>
        /\.ya?ml$/.test(path) &&
        !skippedIn(other).includes(path) &&
        other.files.text(other.rendered.request.chart + path) !== undefined,
    );
  return old !== undefined && next !== undefined && (skipsMore(old, next) || skipsMore(next, old));
}

/** `observed`: the effects of the run, whose rejections have the checker's sentence and line already. */
export function fileEffects(
  sides: Sides,
  observed: readonly ChangeEffect[],
  pairs: readonly ApplicationPair[],
): Pick<EnvironmentReport, 'effects' | 'shared'> {
  const partsOf = (isChanged: boolean): readonly Part[] =>
    pairs.flatMap((pair) =>
      pair.isChanged === isChanged ? [pair.before, pair.after].flatMap((each) => each?.parts ?? []) : [],
    );
  // Only another definition can bring a new error to an unchanged application.
  const definesKinds = partsOf(true)
    .flatMap(headsOf)
    .some(({ kind }) => kind === 'CustomResourceDefinition');
  const unchanged = new Set(definesKinds ? [] : partsOf(false));
  const old = new Map(causesIn(sides.previous, unchanged));
  const next = new Map(causesIn(sides.next, unchanged, new Set(old.keys())));
  const effectOf = (found: FileCause, side: Side): ChangeEffect => {
    const { type, name, text, advice, places, objects } = reportedCause(found);
    const [[line], [object, ...others]] = [places, objects];
    const isHarm = side === 'next' && type === 'mistake' && (found.isFatal || name !== 'invalid');
    const kind = side === 'previous' ? 'repaired' : isHarm ? 'fails-now' : 'may-fail';
    const words = asOneSentence(withoutUnreadValues(text));
    const isWanted =
      side === 'next' && [kind, name].some((each) => isIgnored(each, object?.name, sides.next.request.ignored));
    return {
      kind,
      reason: name as Reason,
      object,
      fields: [],
      others,
      text: side === 'previous' ? `This problem is gone: ${words}` : words,
      advice: side === 'previous' ? NO_ADVICE : safe(advice || (found.quickFix ?? '')),
      place: line && { ...line, side },
      ...verdictOn({ kind, object }, side === 'previous' ? 'remark' : weightOf(found, isHarm), isWanted),
    };
  };
  const rejected = observed.flatMap(({ kind, reason, place }) =>
    kind === 'rejected' && reason !== 'immutable-field' ? (place ?? []) : [],
  );
  const isShown = ({ isFatal, places: [own] }: FileCause): boolean =>
    !isFatal && rejected.some(({ file, line }) => file === own?.file && line === own.line);
  const added = [...next].flatMap(([key, each]) => (old.has(key) || isShown(each) ? [] : effectOf(each, 'next')));
  // An error that stops the rendering hides all others.
  const isWhole = [...next.values()].every(({ isFatal }) => !isFatal);
  const isOwn = ({ isFatal, name }: FileCause): boolean => isFatal || (name !== 'invalid' && name !== 'doubtful');
  const gone = [...old].flatMap(([key, each]) =>
    isWhole && !next.has(key) && isOwn(each) ? effectOf(each, 'previous') : [],
  );
  const late = lateNamespaces(sides).map((found) => effectOf({ ...found, isFatal: false }, 'next'));
  const kept = [...next].flatMap(([key, each]) =>
    old.has(key) && isOwn(each) && each.type === 'mistake' ? each.places.slice(0, 1) : [],
  );
  return {
    effects: [...added, ...late, ...gone],
    shared: kept.map(({ file, line }) => `${file}:${line} has an error`),
  };
}

/** An error that doesn't stop the reading may still make the tool or the API server reject the object. */
function weightOf(found: Found, isHarm: boolean): Weight {
  if (isHarm) return 'failure';
  return found.type === 'mistake' || questionOf(found) !== undefined ? 'question' : 'remark';
}

/** The order of the files matters for a Namespace that the previous version neither has nor uses. */
function lateNamespaces({ previous, next }: Sides): readonly Found[] {
  const known = new Set(
    previous.release.objects.map(({ kind, metadata }) => (kind === 'Namespace' ? metadata.name : metadata.namespace)),
  );
  const lines = next.release.objects.flatMap((each) =>
    each.kind === 'Namespace' && !known.has(each.metadata.name) ? linesOfField(next, each, []) : [],
  );
  if (lines.length === 0) return [];
  return orderCauses(next).filter(
    ({ name, places: [place] }) =>
      name === 'late-namespace' && lines.some(({ file, line }) => file === place?.file && line === place.line),
  );
}

/**
 * By a key that stays the same when lines move, and in another folder. An error that is `known` did not stop the
 * reading.
 */
function causesIn(
  written: Written,
  unchanged: ReadonlySet<Part>,
  known?: ReadonlySet<string>,
): readonly (readonly [string, FileCause])[] {
  const { applications, root } = written.request.project;
  const ofParts = written.release.parts.flatMap((part) => {
    const { source, isUnreadable = false } = part;
    if (unchanged.has(source) && !isUnreadable) return [];
    return errorsIn(written, part).map((found) => {
      const facts = [found.identity].flat().filter((fact) => typeof fact === 'string' && !/^(?:[a-z]:)?\//i.test(fact));
      const key = JSON.stringify([found.name, facts]);
      const isFatal = isUnreadable && found.type === 'mistake' && !known?.has(key);
      const path = relativePath(applications.find(({ parts }) => parts.includes(source))?.named ?? root, part.path);
      return [isFatal ? path : key, { ...found, isFatal }] as const;
    });
  });
  const ofProject = orderCauses(written)
    .filter(({ name }) => !OF_FIRST_INSTALL.includes(name))
    .map((found) => [[found.name, ...found.objects.map(nameKey)].join(), { ...found, isFatal: false }] as const);
  const ofImages = encodingCauses(written).map(
    (found) => [String(found.identity), { ...found, isFatal: false }] as const,
  );
  return [...ofParts.toReversed(), ...ofProject, ...ofImages];
}

function asOneSentence(text: string): string {
  return text.replaceAll(/\s+/g, ' ').replace(/[^.?\u2026]$/, '$&.');
}
