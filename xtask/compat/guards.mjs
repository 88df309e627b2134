// Whether the use of an API is a feature test, or runs only after one has passed. Tests are matched by the API's name.
// A `try` is no guard: its `catch` may only hide the failure.

import * as ts from 'typescript/ast';

const Kind = ts.SyntaxKind;
const LOGICAL = [Kind.AmpersandAmpersandToken, Kind.BarBarToken, Kind.QuestionQuestionToken];
const EQUAL = [Kind.EqualsEqualsEqualsToken, Kind.EqualsEqualsToken];
const UNEQUAL = [Kind.ExclamationEqualsEqualsToken, Kind.ExclamationEqualsToken];

/** The expression inside parentheses and JSDoc casts. @param {ts.Node} node @returns {ts.Node} */
export const unwrapped = (node) =>
  ts.isParenthesizedExpression(node) || ts.isAsExpression(node) ? unwrapped(node.expression) : node;

/** @param {ts.Node} node @returns {node is ts.PrefixUnaryExpression} */
const isNegation = (node) => ts.isPrefixUnaryExpression(node) && node.operator === Kind.ExclamationToken;

/** @param {ts.Node} node @param {string} name */
function reads(node, name) {
  const read = unwrapped(node);
  const last = ts.isPropertyAccessExpression(read) ? read.name : read;
  return ts.isIdentifier(last) && last.text === name;
}

/** Whether `name` exists if the condition has this outcome. @param {ts.Node} condition @param {boolean} outcome @param {string} name @returns {boolean} */
function proves(condition, outcome, name) {
  const node = unwrapped(condition);
  if (isNegation(node)) return proves(node.operand, !outcome, name);
  if (!ts.isBinaryExpression(node)) return outcome && reads(node, name);
  const { left, right } = node;
  const operator = node.operatorToken.kind;
  if (operator === Kind.InKeyword) return outcome && ts.isStringLiteral(left) && left.text === name;
  if (operator === (outcome ? Kind.AmpersandAmpersandToken : Kind.BarBarToken))
    return proves(left, outcome, name) || proves(right, outcome, name);
  if (!EQUAL.includes(operator) && !UNEQUAL.includes(operator)) return false;
  const isEqual = EQUAL.includes(operator) === outcome;
  if (ts.isTypeOfExpression(left) && ts.isStringLiteral(right))
    return reads(left.expression, name) && isEqual !== (right.text === 'undefined');
  return reads(left, name) && reads(right, 'undefined') && !isEqual;
}

/** @param {ts.Node | undefined} node @returns {boolean} */
function exits(node) {
  if (!node) return false;
  if (ts.isBlock(node)) return exits(node.statements.at(-1));
  return [Kind.ReturnStatement, Kind.ThrowStatement, Kind.ContinueStatement, Kind.BreakStatement].includes(node.kind);
}

/** Whether its parent runs `node` only if `name` exists. @param {ts.Node} node @param {string} name */
function followsTest(node, name) {
  const { parent } = node;
  if (ts.isIfStatement(parent))
    return node !== parent.expression && proves(parent.expression, node === parent.thenStatement, name);
  if (ts.isConditionalExpression(parent))
    return node !== parent.condition && proves(parent.condition, node === parent.whenTrue, name);
  if (ts.isBinaryExpression(parent) && node === parent.right) {
    const operator = parent.operatorToken.kind;
    if (operator === Kind.AmpersandAmpersandToken) return proves(parent.left, true, name);
    return operator === Kind.BarBarToken && proves(parent.left, false, name);
  }
  if (!ts.isBlock(parent)) return false;
  return parent.statements.some(
    (one) =>
      one.end <= node.pos && ts.isIfStatement(one) && exits(one.thenStatement) && proves(one.expression, false, name),
  );
}

/** Whether the code around `node` expects that it may be undefined. @param {ts.Node} node @returns {boolean} */
function isTested(node) {
  const { parent } = node;
  if (ts.isParenthesizedExpression(parent) || ts.isAsExpression(parent)) return isTested(parent);
  if (isNegation(parent) || ts.isIfStatement(parent)) return true;
  if (ts.isConditionalExpression(parent)) return node === parent.condition;
  if (ts.isOptionalChain(parent))
    return node === parent.expression && 'questionDotToken' in parent && Boolean(parent.questionDotToken);
  if (!ts.isBinaryExpression(parent)) return false;
  const operator = parent.operatorToken.kind;
  if (LOGICAL.includes(operator)) return node === parent.left || isTested(parent);
  return [...EQUAL, ...UNEQUAL].includes(operator) && reads(parent.right, 'undefined');
}

/** @param {ts.Node} use a global's identifier, or the access to a member @param {string} name */
export function isGuarded(use, name) {
  // Only `typeof` can test a global that is not declared.
  if (ts.isTypeOfExpression(use.parent) || (!ts.isIdentifier(use) && isTested(use))) return true;
  return ts.findAncestor(use, (node) => !ts.isSourceFile(node) && followsTest(node, name)) !== undefined;
}
