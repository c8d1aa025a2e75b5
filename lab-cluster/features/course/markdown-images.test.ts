// Tests the warning about Markdown images in a lesson.
import { expect, test } from 'vitest';
import { lessonOf } from '../../testing/course/course.ts';
import { trialsOf } from './check-lesson.ts';
import { fieldsWithImages } from './markdown-images.ts';

function lessonWith(text: string) {
  const task = {
    title: 'Paint',
    text,
    goals: [{ title: 'It exists', object: 'configmap/paint' }],
    hints: [{ say: text }],
  };
  return lessonOf({
    tasks: [{ ...task, solution: 'kubectl create configmap paint', explanation: 'Done.' }],
    review: [text],
  });
}

test.each(['See `a` ![a pod](pod.png) `b`.', '![][pod]\n\n[pod]: https://example.com/pod.png'])(
  'only warns about the image in %j',
  (text) => {
    const [first, second, third] = trialsOf(lessonWith(text));
    const warning = { problem: expect.stringContaining('no images'), isWarning: true };
    expect([first, second, third]).toMatchObject(
      ['tasks[0].text', 'tasks[0].hints[0].say', 'review[0]'].map((field) => ({ field, ...warning })),
    );
  },
);

test.each(['[a](https://example.com)', '`![a](b)`', '```md\n` ![a](b)\n```', '~~~\n![a](b)\n~~~', '\\![a](b)'])(
  'finds no image in %j',
  (text) => {
    expect(fieldsWithImages(lessonWith(text))).toEqual([]);
  },
);
