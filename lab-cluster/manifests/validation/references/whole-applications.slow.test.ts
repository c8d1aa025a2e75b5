// Renames every name and label of whole applications, and checks with the model of links that each link still has the
// same ends.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import { readPairs, yamlOf } from '../../../testing/fixtures/rule-pairs.ts';
import { applicationOf } from '../../application/testing.ts';
import { renamableAt } from './rename.ts';
import { renamed, searchIn, type Texts } from './testing.ts';

const samples = ['production-app', 'my-application', 'first-app', 'ingress-nginx'].map((name) => ({
  title: name,
  text: readFileSync(new URL(`../../../../walkthroughs/samples/${name}.yaml`, import.meta.url), 'utf8'),
}));
const twins = readPairs()
  .filter(({ release }) => release === BASE_RELEASE)
  .map(({ title, working }) => ({ title, text: yamlOf(working) }));

/** The objects are numbered, because their names change. */
function linksIn(texts: Texts): readonly string[] {
  const { around, linksOf } = applicationOf(Object.values(texts).join('\n---\n'));
  const { objects } = around;
  return objects.flatMap((object, from) =>
    linksOf(object).flatMap(({ role, targets }) =>
      targets.map((target) => `${from} ${role} ${objects.indexOf(target)}`),
    ),
  );
}

test.each([...samples, ...twins])('no rename cuts or adds a link in $title without saying so', ({ text }) => {
  const texts = Object.fromEntries(splitDocuments(text).map((segment, index) => [`file-${index}.yaml`, segment.text]));
  const before = linksIn(texts);
  for (const [file, content] of Object.entries(texts)) {
    const name = /^metadata:\n(?: .*\n)*? {2}name: /m.exec(content);
    const label = /(?:matchLabels|selector):\n +(?!match)\S+ /.exec(content);
    const ends = [name, label].flatMap((found) => (found === null ? [] : [found.index + found[0].length]));
    for (const offset of [...ends, ...(label === null ? [] : [label.index + label[0].length - 3])]) {
      const marked = { ...texts, [file]: `${content.slice(0, offset)}‸${content.slice(offset)}` };
      if ('problem' in renamableAt(searchIn(marked))) continue;
      const after = renamed(marked, 'fresh');
      const links = linksIn(after.texts);
      const where = `${file}: ${content.slice(offset - 20, offset + 20)}`;
      expect(after.texts, where).not.toEqual(texts);
      expect(
        links.filter((link) => !before.includes(link)),
        where,
      ).toEqual([]);
      if (after.left.length === 0) expect(links.toSorted(), where).toEqual(before.toSorted());
    }
  }
});
