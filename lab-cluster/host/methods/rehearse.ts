// Rehearses the user's files in clusters of its own. The editor calls it in a separate worker, and ends that worker to
// cancel.
import type { RevisionFiles } from '../../manifests/sources/git/revision-types.ts';
import { loadRehearsal, type RehearsalOrder, type RehearsalProgress } from '../../index.ts';
import type { LabExtras } from '../lab-extras.ts';
import { check, isMap, isText, isTexts, optional, text } from './checks.ts';
import { defineMethod } from './method.ts';

export const rehearse = defineMethod({
  name: 'rehearse',
  params: {
    order: check<RehearsalOrder>(
      'a map with the lists paths and from',
      (value) => isMap(value) && [value['paths'], value['from']].every(isTexts),
    ),
    /** The texts of open editors, by path. */
    unsaved: check<Readonly<Record<string, string>>>(
      'a map of texts',
      (value) => isMap(value) && Object.values(value).every(isText),
    ),
    /** The name of the Git revision with the previous version. */
    revision: optional(text),
  },
  async run(lab, { order, unsaved, revision }) {
    const files = lab.extras.diskFiles?.((path) => unsaved[path]);
    if (files === undefined) throw new Error('this cluster cannot use the files of the computer');
    await lab.extras.fetchFiles?.(() => loadRehearsal().readOrder(order, files));
    const previous = revision === undefined ? undefined : await filesAt(revision, order, lab.extras);
    const beforeRun = async (progress: RehearsalProgress) => {
      lab.post({ event: 'rehearsal', progress });
      await lab.letOthersRun();
      return 'continue' as const;
    };
    return loadRehearsal().rehearseFiles(order, files, beforeRun, previous);
  },
});

async function filesAt(
  name: string,
  { paths: [near = ''] }: RehearsalOrder,
  extras: LabExtras,
): Promise<RevisionFiles> {
  const git = await extras.git?.();
  if (git === undefined) throw new Error('this cluster cannot use Git');
  const revision = git.findRevision(near, name);
  if (typeof revision === 'string') throw new Error(revision);
  return git.revisionFiles(revision);
}
