// Answers the requests of refactor-protocol.ts. It runs in the manifest worker.
import { FileObjects } from '../../../lab-cluster/manifests/validation/assist/known-objects.ts';
import type { Definitions } from '../../../lab-cluster/manifests/validation/definitions.ts';
import type { Search } from '../../../lab-cluster/manifests/validation/references/reference-types.ts';
import { referencesAt, renamableAt, renameAt } from '../../../lab-cluster/manifests/validation/references/rename.ts';
import { cleanManifestText } from '../../../lab-cluster/manifests/validation/saving/clean-manifest.ts';
import { changeSecret, secretsIn } from '../../../lab-cluster/manifests/validation/saving/written-secrets.ts';
import type { FileText, NameQuestion, RefactorMethods } from './refactor-protocol.ts';

type Handlers = {
  readonly [M in keyof RefactorMethods]: (params: RefactorMethods[M]['params']) => RefactorMethods[M]['result'];
};

interface Sources {
  readonly workspace: ReadonlyMap<string, FileObjects>;
  readonly definitions: Pick<Definitions, 'release'>;
}

export function createRefactorHandlers({ workspace, definitions }: Sources): Handlers {
  /** The files that came with the last question. The next one need not parse them again. */
  let sent = new Map<string, FileObjects>();
  const objectsOf = ({ file, text }: FileText): FileObjects =>
    [workspace.get(file), sent.get(file)].find((known) => known?.text === text) ?? new FileObjects(text, file);
  const searchOf = (question: NameQuestion): Search => {
    const { file, offset, namespace, isInWorkspace, others } = question;
    sent = new Map([...others, question].map((each) => [each.file, objectsOf(each)]));
    return { file, offset, namespace, files: new Map([...(isInWorkspace ? workspace : []), ...sent]) };
  };
  return {
    references: (question) => referencesAt(searchOf(question)),
    renamable: (at) => renamableAt({ ...at, namespace: 'default', files: new Map([[at.file, objectsOf(at)]]) }),
    rename: (question) => renameAt(searchOf(question), question.name, definitions.release),
    secretsIn: ({ text }) => secretsIn(text),
    changeSecret: ({ text, index, key, encoded }) => changeSecret(text, index, key, encoded),
    cleanManifest: ({ object, definitions: custom }) => cleanManifestText(object, custom, definitions.release),
  };
}
