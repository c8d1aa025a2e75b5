// The look of the table of events. In a narrow tab, each message stands below the other cells of its row.
import '../theme/tokens.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './styles.css' with { type: 'text' };

addStyles(styles);
