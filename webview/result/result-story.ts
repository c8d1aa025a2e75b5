// The one sentence of a folder's result. It never says that all is well beside a picture that shows a problem.
import { counted } from '../../lab-cluster/base/text/phrases.ts';
import { isAbout, isNamedBy } from '../../lab-cluster/pictures/result-problems.ts';
import type { ProjectResult, ResultFinding } from '../../lab-cluster/pictures/result-types.ts';
import type { Story } from '../frame/story.ts';
import type { FolderResult } from '../protocol.ts';
import type { ViewData } from '../store/view-data.ts';
import type { Notice } from '../stories/notices/notice.ts';
import { noticesOf } from '../stories/notices/notices.ts';

/** The problems of the running cluster that no finding names. */
export function otherProblems(view: ViewData, findings: readonly ResultFinding[]): readonly Notice[] {
  const named = new Set(view.picture.problems?.filter((row) => isNamedBy(findings, row)).map(({ object }) => object));
  // The picture also crosses out links that may fail. The try finds the same ones, and words them as warnings.
  const isWarnedOf = ({ link }: Notice): boolean =>
    link?.note?.isUncounted === true &&
    findings.some((finding) => [link.note?.object, link.note?.card].some((key) => key && isAbout(finding, key)));
  return noticesOf(view).filter(
    (notice) =>
      notice.isRefusal !== true && !named.has(notice.object) && !named.has(notice.manifest) && !isWarnedOf(notice),
  );
}

export function resultStory(
  { state, isOutdated, isDeleted, isOvertaken }: FolderResult,
  others: readonly Notice[],
): Story {
  if (isOutdated) return story('plain', { icon: 'edit' }, 'Your files have changed.');
  if (isDeleted) return story('plain', { icon: 'file' }, 'Your app, or a part of it, is no longer in the cluster.');
  if (isOvertaken)
    return story('plain', { icon: 'clock' }, 'This result is out of date, because you’ve changed the cluster since.');
  if (state.type === 'checking')
    return story('plain', { icon: 'clock' }, 'Your files are applied. We’re checking whether they work…');
  if (state.type === 'untried')
    return story('waiting', { icon: 'warning' }, 'Your files are applied, but we couldn’t check them.');
  const { result } = state;
  const count = (wanted: ResultFinding['type']): number => result.findings.filter(({ type }) => type === wanted).length;
  const doubt = (sentence: string): Story => story('waiting', { icon: 'warning' }, sentence);
  if (count('mistake') > 0)
    return story('bad', { icon: 'broken' }, `Broken: ${mistakeClause(count('mistake'), result)}.`);
  if (others.length > 0) return story('bad', { icon: 'broken' }, 'Something in your cluster isn’t working right now.');
  if (result.workloads.all === 0)
    return story('plain', { icon: 'file' }, 'Your files are applied, but they have no workload to run.');
  if (result.outcome !== 'passed') return doubt(questionSentence(count('limit')));
  const warnings = count('warning') === 1 ? 'one warning needs' : `${count('warning')} warnings need`;
  // A result that an earlier release has saved has no title.
  const { title = 'The wiring holds' } = result;
  if (count('warning') > 0) return doubt(`${title}, but ${warnings} a look.`);
  if (result.workloads.up === 0) return story('plain', { icon: 'clock' }, `${title}, but nothing has run yet.`);
  return story('ok', { icon: 'check' }, `${title}. We found no mistakes.`);
}

function questionSentence(count: number): string {
  return count === 1 ? 'One open question needs your answer.' : `${count} open questions need your answer.`;
}

function mistakeClause(count: number, { addresses }: ProjectResult): string {
  if (count > 1) return `we found ${counted(count, 'mistake')}`;
  const [broken, second] = addresses.filter(({ isBroken }) => isBroken);
  if (broken === undefined) return 'we found one mistake';
  const { path = '/' } = broken.entrance.request;
  if (addresses.every(({ isBroken }) => isBroken)) return 'one mistake keeps your app from working';
  return second === undefined && path !== '/'
    ? `one mistake keeps ${path} from working`
    : 'one mistake stops a part of your app';
}

function story(tone: Story['tone'], sign: Story['sign'], sentence: string): Story {
  return { tone, sign, sentence, offers: [] };
}
