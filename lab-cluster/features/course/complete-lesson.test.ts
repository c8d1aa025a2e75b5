// Tests the completion in a lesson.yaml.
import { expect, test } from 'vitest';
import { completeLesson } from './complete-lesson.ts';

const at = (marked: string) => completeLesson(marked.replace('¦', ''), marked.indexOf('¦'));
const TASK = 'title: A\ntasks:\n  - title: B\n';

test.each([
  [
    'title: A\nsummary: B\nta¦\n',
    'field',
    'chapter cluster continues docs earlier exams kind lesson minutes misuse picture problem project rehearsal review start tasks taught use',
  ],
  [
    `${TASK}    ¦\n`,
    'field',
    'analogy exam explanation goals hints inside needs open optional picture question reveal solution taught text trace',
  ],
  [`${TASK}    hints:\n      - sa¦y: C\n`, 'field', 'lesson mistake say when'],
  [`${TASK}    question: { ask: C, ¦ }\n`, 'field', 'choices given outcome pause'],
  [
    `${TASK}    taught: [api, k¦]\n`,
    'value',
    'you kubectl api etcd controllers scheduler cloud kubelet runtime proxy pod balancer client',
  ],
  [`${TASK}    picture: c¦\n`, 'value', 'application cluster file'],
  [`${TASK}    question: { pause: ¦ }\n`, 'value', 'true false'],
  [`${TASK}    text: |\n      Some wo¦\n`, 'field', ''],
  ['title: [\n¦', 'field', ''],
])('in %j it offers a %s: %s', (marked, kind, words) => {
  const offers = at(marked);
  expect([offers.kind, offers.words.join(' ')]).toEqual([kind, words]);
});

test('a goal gets the fields of its check', () => {
  const { words } = at(`${TASK}    goals:\n      - object: pod/web\r\n        ¦\r\n`);
  expect(words).toEqual(expect.arrayContaining(['has', 'condition', 'points', 'title']));
  expect(words).not.toContain('object');
});
