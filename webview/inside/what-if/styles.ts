// The look of the form of a What if, and of its result.
import { addStyles } from '../../theme/styles.ts';
import styles from './styles.css' with { type: 'text' };

addStyles(styles);
