// The layout of the manual: the list of pages, the front page, the outline and the dialogs.
import '../theme/tokens.ts';
import './prose-styles.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './styles.css' with { type: 'text' };

addStyles(styles);
