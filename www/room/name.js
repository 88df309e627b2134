// The rule for an attendee's name. The phone and the server both apply it.

export const MAX_NAME_LENGTH = 24;

/** The code of what is wrong with a name; empty if nothing is. @param {unknown} name */
export function flawOf(name) {
  // Control and direction characters could disguise a name on the slide.
  if (typeof name !== 'string' || name.trim() === '' || /[\p{Cc}\p{Cs}\u202a-\u202e\u2066-\u2069]/u.test(name))
    return 'name-invalid';
  if (Array.from(name).length > MAX_NAME_LENGTH) return 'name-long';
  // Redis would hash only what they enclose.
  return /[{}]/.test(name) ? 'name-braces' : '';
}
