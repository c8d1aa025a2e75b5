// Reads the draft as the page of the cluster view would draw it.
import type { Diagram } from '../../../lab-cluster/pictures/diagram-types.ts';
import type { Draft } from '../../../lab-cluster/pictures/draft/draft-types.ts';
import { withDraft } from '../../../lab-cluster/pictures/draft/with-draft.ts';
import { stateInPage } from './cluster-page.ts';
import type { User } from './user.ts';

export async function draftOf(user: User): Promise<Draft | undefined> {
  await user.quietly(() => user.waits(1));
  return stateInPage(user).draft;
}

export async function pictureOf(user: User): Promise<Diagram> {
  const draft = await draftOf(user);
  const { diagram } = await user.call('application', {});
  return draft === undefined ? diagram : withDraft(diagram, draft);
}
