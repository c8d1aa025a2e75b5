// pip: the packages of the Python Package Index are not simulated, so it installs none.
import { defineServer } from '../tool.ts';
import { recordLimit, noteOnUnlisted } from '../unsimulated.ts';

export const pip = defineServer({
  names: ['pip3', 'pip'],
  folder: '/usr/local/bin',
  *run(process) {
    const [action, ...words] = process.argv.slice(1);
    const packages = words.filter((word, index) => !word.startsWith('-') && !/^-[rci]/.test(words[index - 1] ?? ''));
    if (action === 'install' && words.includes('-r'))
      recordLimit(process, 'the packages of a requirements file', 'pip: ');
    if (action !== undefined && /^(?!install$)\w/.test(action)) yield* process.complain(noteOnUnlisted('pip', action));
    if (action !== 'install' || packages.every((name) => /^(?:pip|setuptools|wheel)\b/.test(name))) return 0;
    yield* process.notSimulated(`packages of the Python Package Index: ${packages.join(' ')}`, 'pip: ');
    return 1;
  },
});
