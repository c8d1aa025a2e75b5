// Tests that a try names the files of an image that Windows has saved in a form that Docker or Python cannot read.
import { expect, test } from 'vitest';
import { encodeLike } from '../../base/text/file-text.ts';
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import { readProject } from '../../manifests/project/read-project.ts';
import { ACCEPTED } from '../../testing/refused-files.ts';
import { triedFiles } from './testing.ts';
import type { TryReport } from './try-types.ts';

const CODE = 'import flask\r\n';
const utf16 = (text: string): Uint8Array => encodeLike('\xff\xfe', text);

function dockerfile(command: string, step = 'RUN pip install flask'): string {
  return `FROM python:3.12-slim\nWORKDIR /app\nCOPY . .\n${step}\nEXPOSE 8000\nCMD ${command}\n`;
}

function tried(files: Readonly<Record<string, string | Uint8Array>>): Promise<TryReport> {
  const all = {
    'app.yaml': ACCEPTED.replace('nginx:1.27', 'acme/web:1'),
    'build.sh': 'docker build -t acme/web:1 .',
    ...files,
  };
  const placed = Object.fromEntries(Object.entries(all).map(([path, content]) => [`/app/${path}`, content]));
  return triedFiles({}, { project: readProject({ paths: ['/app'] }, filesInMemory(placed)) });
}

test.each([
  ['a Dockerfile in UTF-16', utf16(dockerfile('["python", "app.py"]')), CODE, 'this Dockerfile is in UTF-16'],
  ['a start script in UTF-16', dockerfile('["python", "app.py"]'), utf16(CODE), 'app.py is in UTF-16'],
  ['a start script in UTF-16 that a shell starts', dockerfile('python -u app.py'), utf16(CODE), 'app.py is in UTF-16'],
  ['CRLF after env python3', dockerfile('["./app.py"]'), `#!/usr/bin/env python3\r\n${CODE}`, 'Windows line endings'],
  [
    'CRLF after an option of Python',
    dockerfile('["./app.py"]'),
    `#!/usr/local/bin/python3 -u\r\n${CODE}`,
    'Windows line endings',
  ],
])('fails for %s', async (_, Dockerfile, script, text) => {
  const { outcome, causes } = await tried({ Dockerfile, 'app.py': script });
  expect(causes).toContainEqual(expect.objectContaining({ type: 'mistake', text: expect.stringContaining(text) }));
  expect(outcome).toBe('failed');
});

test('warns about another Python file in UTF-16', async () => {
  const { causes } = await tried({
    Dockerfile: dockerfile('["python", "app.py"]'),
    'app.py': CODE,
    'menu.py': utf16(CODE),
  });
  expect(causes).toMatchObject([{ type: 'warning', places: [{ file: 'menu.py' }], advice: 'Save it as UTF-8' }]);
});

test.each([
  ['Python reads the script itself', dockerfile('["python", "app.py"]')],
  ['the build converts the script', dockerfile('["./app.py"]', "RUN sed -i 's/\\r$//' app.py")],
  ['the build converts the script with a tool that kubelab lacks', dockerfile('["./app.py"]', 'RUN dos2unix app.py')],
])('accepts a first line with CRLF if %s', async (_, Dockerfile) => {
  expect(await tried({ Dockerfile, 'app.py': `#!/usr/bin/env python3\r\n${CODE}` })).toMatchObject({
    outcome: 'passed',
    causes: [],
  });
});
