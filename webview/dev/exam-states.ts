// The development page of mock exams. The hash of its address names the state: `exam=task`.
import { render } from 'lit';
import { examPage } from '../exam/pages.ts';
import type { ExamPage, GradedTask } from '../exam/protocol.ts';
import '../exam/styles.ts';
import { applyTheme } from './themes.ts';

const domains = [
  { title: 'Cluster architecture, installation and configuration', weight: 25, tasks: 4, percent: 58 },
  { title: 'Workloads and scheduling', weight: 15, tasks: 3, percent: 100 },
  { title: 'Services and networking', weight: 20, tasks: 3, percent: 85 },
  { title: 'Storage', weight: 10, tasks: 2, percent: 50 },
  { title: 'Troubleshooting', weight: 30, tasks: 5, percent: 73 },
];
const text = `The Deployment \`billing\` runs in the namespace \`harbor\`.

1. Update it to the image \`nginx:1.28\`, and scale it to \`4\` replicas.
2. When the rollout is complete, write the names of its pods to \`/opt/answers/pods.txt\`, one on each line.

Leave the other Deployment of that namespace as it is.`;

function taskOf(points: number, index: number): GradedTask {
  const missed = { isMet: false, found: 'There is no file /opt/answers/pods.txt.' };
  return {
    name: 'scale',
    title: 'Update and scale a Deployment, and list its pods',
    domain: domains[index % domains.length]?.title ?? '',
    weight: 6,
    minutes: 5,
    spentMs: 200_000 + index * 40_000,
    isSeen: true,
    isFlagged: index === 1,
    text,
    goals: [
      { title: 'billing has 4 ready pods', points: 3 },
      { title: 'The file names these pods', points: 2 },
    ],
    results: [3, 5].map((needed) => (points >= needed ? { isMet: true, found: '' } : missed)),
    points,
    maxPoints: 5,
    problem: undefined,
    solution:
      'kubectl scale deployment/billing -n harbor --replicas=4\nkubectl rollout status deployment/billing -n harbor',
    explanation: 'A new image replaces every pod, so the names are final only after the rollout.',
    lesson: { id: 'lessons/deployments', title: 'Lesson: Deployments' },
  };
}

const common = { exam: 'CKA', seed: 48_213, minutes: 120, passPercent: 66, isBusy: false, notice: '' } as const;
const marks = Array.from({ length: 17 }, (_, index) => ({
  isSeen: index < 8,
  isFlagged: index === 2 || index === 6,
  weight: 6,
}));
const pages: Readonly<Record<string, ExamPage>> = {
  intro: {
    ...common,
    kind: 'intro',
    title: 'Certified Kubernetes Administrator',
    release: 'Kubernetes 1.36',
    maxSeed: 999_999,
    domains,
    bestPercent: 61,
    last: { exam: 'CKA', percent: 61 },
  },
  task: { ...common, kind: 'task', leftMs: 4_512_000, tasks: marks, current: 6, text },
  review: {
    ...common,
    kind: 'review',
    score: { percent: 73, isPassed: true, domains },
    usedMs: 6_300_000,
    isTimeUp: false,
    tasks: [5, 3, 0, 5].map(taskOf),
  },
  practice: { ...common, kind: 'practice', task: taskOf(3, 0), hasReview: true },
};

const sent: unknown[] = [];
function showExam(name: string): void {
  render(
    examPage(pages[name] ?? { kind: 'starting' }, 0, (message) => sent.push(message)),
    document.body,
  );
}

document.body.style.padding = '0';
await applyTheme('dark', 1, false);
showExam(location.hash.replace('#exam=', ''));
Object.assign(globalThis, { view: document.body, applyTheme, showExam, sent });
