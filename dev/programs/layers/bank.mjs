export default { 'POST /charges': () => ({ status: 201 }) };
