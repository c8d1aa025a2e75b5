// The story while no cluster runs: how to start one, the progress of the start, or why it failed.
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import type { Story } from '../frame/story.ts';
import type { Cell } from '../store/caption.ts';
import { firstAdvice, firstOffer } from '../store/first-step.ts';
import type { ViewData } from '../store/view-data.ts';

const STARTING = '**Your cluster is starting.**';
const busy = { tone: 'plain', sign: { icon: 'clock' }, offers: [] } as const;
const SAVED: Story = {
  tone: 'plain',
  sign: { icon: 'power' },
  sentence: '**Your cluster is saved.** Continue where you left off.',
  offers: [{ label: 'Continue my cluster', icon: 'play', do: 'startCluster' }],
};

export function startStory({ lab, firstStep, isClusterExpected, isClusterSaved }: ViewData): Story {
  const start = { label: 'Start a 3-node cluster', do: 'startCluster' } as const;
  const hasFiles = firstStep.kind !== 'openSample';
  if (lab === undefined || lab?.phase === 'running') return { ...busy, sentence: 'Connecting to the cluster…' };
  if (lab === null && isClusterExpected) return { ...busy, sentence: STARTING };
  if (lab === null && isClusterSaved) return SAVED;
  if (lab === null)
    return {
      tone: 'plain',
      sign: { icon: 'power' },
      sentence: `**No cluster is running.** ${hasFiles ? `${firstAdvice(firstStep)}, and one starts for you.` : 'Start one, and watch each component come up.'}`,
      note: 'Nothing runs outside this editor.',
      offers: hasFiles ? [firstOffer(firstStep), start] : [start, firstOffer(firstStep)],
    };
  const evidence = { cells: bootCells(lab.boot) };
  if (lab.phase !== 'failed') return { ...busy, sentence: STARTING, evidence };
  return {
    tone: 'bad',
    sign: { icon: 'warning' },
    sentence: `**The cluster could not start.** ${lab.failure}`,
    evidence,
    offers: [{ label: 'Start again', do: 'startCluster' }],
  };
}

/** One row for the parts that run, and one for the next part. */
function bootCells(boot: LabState['boot']): readonly Cell[] {
  const running = boot.filter(({ done }) => done).map(({ part }) => part);
  const next = boot.find(({ done }) => !done);
  return [
    ...(running.length === 0 ? [] : [{ title: 'Running', mark: 'passed', value: [running.join(', ')] } as const]),
    ...(next === undefined ? [] : [{ title: 'Next', value: [`${next.part}: ${next.text}`] }]),
  ];
}
