/** All that the library `etcd3` may send: changes are only made by the plan runner. */
export const livePaths: readonly string[] = [
	'/etcdserverpb.KV/Range',
	'/etcdserverpb.Watch/Watch',
	'/etcdserverpb.Lease/LeaseLeases',
	'/etcdserverpb.Lease/LeaseTimeToLive',
	'/etcdserverpb.Auth/UserList',
	'/etcdserverpb.Auth/UserGet',
	'/etcdserverpb.Auth/RoleList',
	'/etcdserverpb.Auth/RoleGet',
];
