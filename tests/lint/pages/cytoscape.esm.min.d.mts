// The build puts this module beside the dashboard's scripts.
export { default } from 'cytoscape';
