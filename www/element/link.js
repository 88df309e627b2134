// The released path of this module.

export * from '../base/link.js';
