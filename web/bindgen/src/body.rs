//! Finds the indices in a function's body, and copies the body with other ones.

use std::ops::Range;

use wasm_encoder::Encode;
use wasmparser::{BlockType, FrameKind, FrameStack, FunctionBody, Operator, VisitOperator};

use crate::module::Result;

#[derive(Clone, Copy)]
pub(crate) enum Index {
    Function(usize),
    Type(u32),
}

pub(crate) struct Body<'a> {
    bytes: &'a [u8],
    /// Each index, with its place in `bytes`.
    indices: Vec<(Range<usize>, Index)>,
}

impl<'a> Body<'a> {
    /// `None` if the body refers to something that [`Body::encode`] can't renumber.
    pub(crate) fn scan(function: &FunctionBody<'a>) -> Result<Option<Self>> {
        let (bytes, start) = (function.as_bytes(), function.range().start);
        let mut body = Body { bytes, indices: Vec::new() };
        let mut reader = function.get_binary_reader_for_operators()?;
        while !reader.eof() {
            // The operators with an index have a one-byte opcode, which the index follows.
            let at = reader.original_position() - start + 1;
            match reader.visit_operator(&mut Classifier)? {
                Reference::None => {}
                Reference::Unsupported => return Ok(None),
                Reference::Index(index) => {
                    let length = 1 + bytes[at..].iter().take_while(|byte| *byte & 0x80 != 0).count();
                    body.indices.push((at..at + length, index));
                }
            }
        }
        Ok(Some(body))
    }

    pub(crate) fn callees(&self) -> impl Iterator<Item = usize> {
        self.indices
            .iter()
            .filter_map(|(_, index)| if let Index::Function(callee) = index { Some(*callee) } else { None })
    }

    /// Appends the body to a code section. `functions` maps function indices, and type indices grow by `first_type`.
    pub(crate) fn encode(&self, functions: &[u32], first_type: u32, code: &mut Vec<u8>) {
        let (mut bytes, mut copied) = (Vec::with_capacity(self.bytes.len()), 0);
        for (place, index) in &self.indices {
            bytes.extend_from_slice(&self.bytes[copied..place.start]);
            match index {
                Index::Function(function) => functions[*function].encode(&mut bytes),
                Index::Type(index) => (first_type + index).encode(&mut bytes),
            }
            copied = place.end;
        }
        bytes.extend_from_slice(&self.bytes[copied..]);
        bytes.encode(code);
    }
}

/// What an operator refers to outside its function. The first global, table and memory keep their numbers.
enum Reference {
    None,
    Index(Index),
    Unsupported,
}

impl Reference {
    #[inline(always)]
    fn of(operator: &Operator<'_>) -> Self {
        use Operator::{Block, Call, CallIndirect, GlobalGet, GlobalSet, If, Loop};
        match *operator {
            Call { function_index } => Reference::Index(Index::Function(function_index as usize)),
            CallIndirect { type_index, table_index: 0 } => Reference::Index(Index::Type(type_index)),
            Block { blockty } | If { blockty } | Loop { blockty } if matches!(blockty, BlockType::FuncType(_)) => {
                Reference::Unsupported
            }
            GlobalGet { global_index: 1.. } | GlobalSet { global_index: 1.. } | CallIndirect { .. } => {
                Reference::Unsupported
            }
            _ => Reference::None,
        }
    }
}

/// Reads an operator without building it, which is several times faster.
struct Classifier;

/// Rust's wasm32 target uses these proposals' operators. Any other is refused.
macro_rules! classify {
    ($(@$proposal:ident $op:ident $({ $($field:ident: $type:ty),* })? => $visit:ident ($($arity:tt)*))*) => {$(
        fn $visit(&mut self $($(, $field: $type)*)?) -> Reference {
            match (stringify!($proposal), &Operator::$op $({ $($field),* })?) {
                (_, Operator::MemoryCopy { .. } | Operator::MemoryFill { .. }) => Reference::None,
                ("mvp" | "sign_extension" | "saturating_float_to_int", operator) => Reference::of(operator),
                _ => Reference::Unsupported,
            }
        }
    )*};
}

impl<'a> VisitOperator<'a> for Classifier {
    type Output = Reference;

    wasmparser::for_each_visit_operator!(classify);
}

/// Nothing is validated here, and inside an `if` every operator is allowed.
impl FrameStack for Classifier {
    fn current_frame(&self) -> Option<FrameKind> {
        Some(FrameKind::If)
    }
}
