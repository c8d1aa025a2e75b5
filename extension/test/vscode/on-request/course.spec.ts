// Solves each lesson and drill with its solutions. To choose some, add -g "lessons (27|28),".
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { lessonText } from '../../drive/lesson.ts';
import { test } from '../fixtures.ts';
import { solve } from '../solving.ts';

for (const part of ['lessons', 'drills'] as const) {
  const count = readdirSync(path.join('walkthroughs', part)).length;
  for (let number = 1; number <= count; number++) {
    test(`${part} ${number}, “${lessonText(part, number).title}”, passes with its solutions`, async ({ vscode }) => {
      await solve(vscode, part, number);
    });
  }
}
