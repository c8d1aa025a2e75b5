// Rehearses the user's files in clusters of its own. The editor calls it in a separate worker, and ends that worker to cancel.
import { loadRehearsal, type RehearsalOrder } from '../../index.ts';
import { check, isMap, isText, isTexts } from './checks.ts';
import { defineMethod } from './method.ts';

export const rehearse = defineMethod({
  name: 'rehearse',
  params: {
    order: check<RehearsalOrder>(
      'a map with the lists paths and from',
      (value) => isMap(value) && [value['paths'], value['from']].every(isTexts),
    ),
    /** The texts of open editors, by path. */
    unsaved: check<Readonly<Record<string, string>>>('a map of texts', (value) => isMap(value) && Object.values(value).every(isText)),
  },
  async run(lab, { order, unsaved }) {
    const files = lab.extras.diskFiles?.((path) => unsaved[path]);
    if (files === undefined) throw new Error('this cluster cannot use the files of the computer');
    await lab.extras.fetchFiles?.(() => loadRehearsal().readApplication(order, files));
    return loadRehearsal().rehearseFiles(order, files, async (progress) => {
      lab.post({ event: 'rehearsal', progress });
      await lab.letOthersRun();
      return 'continue' as const;
    });
  },
});
