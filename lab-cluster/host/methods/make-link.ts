// Returns the fragment of a link to the running cluster, at the present or at an earlier instant.
import { writeLink } from '../../features/links/write-link.ts';
import { TimeTravel } from '../time-travel.ts';
import { amount, boxAddress, check, isTexts, optional, text } from './checks.ts';
import { files } from './lesson-checks.ts';
import { defineMethod } from './method.ts';

export const makeLink = defineMethod({
  name: 'makeLink',
  params: {
    files,
    open: optional(text),
    box: optional(boxAddress),
    commands: check<readonly string[]>('a list of texts', isTexts),
    timeUs: optional(amount),
  },
  async run(lab, { timeUs, ...work }) {
    if (lab.isBooting) throw new Error('the cluster is still starting');
    lab.pace.catchUp();
    const { cluster, options } = lab;
    if (timeUs === undefined || timeUs >= cluster.nowUs) return writeLink(cluster, options, work);
    if (timeUs < (options.resume?.timeUs ?? 0) || timeUs >= (cluster.inputsEndUs ?? Number.POSITIVE_INFINITY))
      throw new Error('the cluster cannot be replayed to the moment shown. Go back to the present first');
    const time = lab.feature(TimeTravel);
    const earlier = await time.alone(() => time.replay(options, [...cluster.inputs], { timeUs: Math.round(timeUs) }));
    return writeLink(earlier.cluster, options, work);
  },
});
