// Says which parts of the Application picture belong to the line under the cursor.
import type { PartnerRole } from '../../lab-cluster/index.ts';
import type { PicturePart } from '../../lab-cluster/pictures/diagram-types.ts';
import type { LitField } from '../../lab-cluster/pictures/paint/scene.ts';
import type { CursorLine } from '../line-protocol.ts';

const PARTNER_PARTS: Readonly<Partial<Record<PartnerRole, PicturePart>>> = {
  selector: 'labels',
  label: 'labels',
  port: 'ports',
  name: 'name',
};

export function litFieldsOf(line: CursorLine | undefined): readonly LitField[] | undefined {
  if (line === undefined) return undefined;
  const { part = 'card', partners = [] } = line.field ?? {};
  return [
    { object: line.object, part },
    ...partners.map(({ object, role }): LitField => ({ object, part: PARTNER_PARTS[role] ?? 'line' })),
  ];
}
