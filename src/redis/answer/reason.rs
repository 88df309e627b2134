//! Why a node answers as it does, with what it says where that does not depend on the command.

macro_rules! reasons {
    ($($(#[$doc:meta])+ $name:ident = $id:literal $text:literal,)+) => {
        /// The kind of a node's reply: whether the command is executed, queued, redirected or rejected, and why.
        ///
        /// ```
        /// use copartition::redis::answer::Reason;
        ///
        /// assert!(Reason::ALL.contains(&Reason::TryAgain));
        /// ```
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Reason { $($(#[$doc])+ $name,)+ }

        impl Reason {
            /// Every kind of reply.
            pub const ALL: &[Self] = &[$(Self::$name,)+];

            /// The reason's id: the name of its variant in kebab case, such as `runs`, `cross-slot` or `try-again`. Ids are stable across
            /// releases.
            ///
            /// ```
            /// assert_eq!(copartition::redis::answer::Reason::CrossSlot.id(), "cross-slot");
            /// ```
            pub const fn id(self) -> &'static str {
                match self { $(Self::$name => $id,)+ }
            }

            /// What the server says, where that is always the same or begins so.
            pub(super) const fn text(self) -> &'static str {
                match self { $(Self::$name => $text,)+ }
            }
        }
    };
}

reasons! {
    /// The node executes the command. The result depends on the stored data.
    Runs = "runs" "",
    /// The node executes the command without an error, although its keys are in several slots, because it does not check them all.
    ///
    /// This applies to `JSON.MGET` and to Valkey's `MSETEX`.
    Scattered = "scattered" "",
    /// `QUEUED`: the command is queued until `EXEC`.
    Queued = "queued" "",
    /// `ERR unknown command`: the simulated server version has no such command.
    UnknownCommand = "unknown-command" "",
    /// `ERR unknown subcommand`: the command exists, but has no such subcommand.
    UnknownSubcommand = "unknown-subcommand" "",
    /// `ERR wrong number of arguments`: the command has too few or too many.
    WrongArity = "wrong-arity" "",
    /// The command is not allowed between `MULTI` and `EXEC`.
    NotInTransaction = "not-in-transaction" "ERR Command not allowed inside a transaction",
    /// `EXEC` or `DISCARD` was sent without `MULTI`.
    NoTransaction = "no-transaction" "ERR EXEC without MULTI",
    /// `EXECABORT`: the transaction is discarded because one of its commands was rejected.
    ExecAbort = "exec-abort" "EXECABORT Transaction discarded because of previous errors.",
    /// `CROSSSLOT`: the keys hash to more than one slot.
    CrossSlot = "cross-slot" "CROSSSLOT Keys in request don't hash to the same slot",
    /// `CLUSTERDOWN`: no master owns the slot of the first key.
    SlotNotServed = "slot-not-served" "CLUSTERDOWN Hash slot not served",
    /// `CLUSTERDOWN`: another slot has no owner, and the cluster requires [full coverage](crate::redis::cluster::Cluster::full_coverage).
    ClusterDown = "cluster-down" "CLUSTERDOWN The cluster is down",
    /// `TRYAGAIN`: the slot is migrating, and some keys of a multi-key command are not on this node.
    TryAgain = "try-again" "TRYAGAIN Multiple keys request during rehashing of slot",
    /// `ASK`: the slot is migrating from this node, and the keys are not on it.
    Ask = "ask" "ASK",
    /// `MOVED`: another master owns the slot.
    Moved = "moved" "MOVED",
    /// The command, or one of its options, is not allowed in cluster mode, such as `SWAPDB`.
    NotInCluster = "not-in-cluster" "",
    /// The arguments are invalid regardless of the stored data, such as a `numkeys` that is not a number.
    InvalidArguments = "invalid-arguments" "",
}
