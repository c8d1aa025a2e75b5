// The languages of a lesson's files. VS Code has settings for a language, but none for a single file. Pure.
import { EXTENSION_ID } from '../extension-id.ts';

export const lessonYaml = 'kubelab-lesson-yaml';
const lessonShell = 'kubelab-lesson-shell';

/**
 * The folder of `lessonsFolder`, in the storage that VS Code names after the extension.
 * A project's own folder keeps plain YAML, because other YAML extensions and the learner's settings ignore our
 * language.
 */
const files = `**/${EXTENSION_ID}/course/**`;
/** The file of Get Started. */
const sample = `**/${EXTENSION_ID}/samples/first-app.yaml`;
const configuration = 'media/live-object.language.json';

/** The column of a lesson's file is narrow, and a minimap would cover the ends of its lines. */
const settings = { 'editor.minimap.enabled': false, 'editor.insertSpaces': true, 'editor.tabSize': 2 } as const;

export const lessonLanguages = {
  languages: [
    {
      id: lessonYaml,
      aliases: ['YAML in a lesson'],
      filenamePatterns: [`${files}/*.yaml`, `${files}/*.yml`, sample],
      configuration,
    },
    { id: lessonShell, aliases: ['Shell script in a lesson'], filenamePatterns: [`${files}/*.sh`], configuration },
  ],
  grammars: [
    { language: lessonYaml, scopeName: 'source.yaml.kubelab.lesson', path: 'media/lesson-yaml.tmLanguage.json' },
    { language: lessonShell, scopeName: 'source.shell.kubelab.lesson', path: 'media/lesson-shell.tmLanguage.json' },
  ],
  defaults: {
    [`[${lessonYaml}]`]: {
      ...settings,
      'editor.quickSuggestions': { strings: 'on' },
      'diffEditor.ignoreTrimWhitespace': false,
    },
    [`[${lessonShell}]`]: settings,
  },
} as const;
