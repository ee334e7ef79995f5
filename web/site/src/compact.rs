//! Rewrites an optimised wasm so that it compresses better. Its behaviour stays the same.
//!
//! - Similar functions become neighbours.
//! - Imports from the glue get short names. `wasm-bindgen` ends each with a hash, which doesn't compress.
//! - The splitter's placeholders go. They write nulls to the packs' table slots, which are null anyway.

use wasm_encoder::reencode::{Error, Reencode, utils};
use wasm_encoder::{CodeSection, ElementSection, FunctionSection, ImportSection, Module};
use wasmparser::{
    CodeSectionReader, ConstExpr, Element, ElementItems, FunctionSectionReader, ImportSectionReader, Operator, Parser,
    Payload, TypeRef,
};

use crate::similarity;

type CompactResult<T> = Result<T, Error<&'static str>>;

pub(crate) struct Compacted {
    pub(crate) wasm: Vec<u8>,
    /// The old and the new name of each import that the glue has to rename too.
    pub(crate) renamed_imports: Vec<(String, String)>,
}

pub(crate) fn compact(wasm: &[u8]) -> CompactResult<Compacted> {
    let mut bodies = Vec::new();
    for payload in Parser::new(0).parse_all(wasm) {
        if let Payload::CodeSectionEntry(body) = payload? {
            bodies.push(body.as_bytes());
        }
    }
    let order = similarity::order(&bodies);
    let mut positions = vec![0; order.len()];
    for (position, &function) in (0..).zip(&order) {
        positions[function] = position;
    }
    let mut rewriter = Rewriter { order, positions, imported_functions: 0, renamed_imports: Vec::new() };
    let mut module = Module::new();
    rewriter.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(Compacted { wasm: module.finish(), renamed_imports: rewriter.renamed_imports })
}

struct Rewriter {
    /// The defined functions, in their new order.
    order: Vec<usize>,
    /// The inverse of `order`.
    positions: Vec<u32>,
    imported_functions: u32,
    renamed_imports: Vec<(String, String)>,
}

impl Rewriter {
    fn reorder<T: Clone>(&self, entries: impl IntoIterator<Item = wasmparser::Result<T>>) -> CompactResult<Vec<T>> {
        let entries = entries.into_iter().collect::<Result<Vec<_>, _>>()?;
        Ok(self.order.iter().map(|&function| entries[function].clone()).collect())
    }
}

impl Reencode for Rewriter {
    type Error = &'static str;

    fn function_index(&mut self, index: u32) -> CompactResult<u32> {
        let defined = index.checked_sub(self.imported_functions);
        Ok(defined.map_or(index, |defined| self.imported_functions + self.positions[defined as usize]))
    }

    fn element_index(&mut self, _: u32) -> CompactResult<u32> {
        Err(Error::UserError("code refers to an element segment"))
    }

    fn parse_import_section(&mut self, out: &mut ImportSection, section: ImportSectionReader) -> CompactResult<()> {
        for import in section.into_imports() {
            let import = import?;
            self.imported_functions += u32::from(matches!(import.ty, TypeRef::Func(_)));
            let mut name = import.name.to_owned();
            if name.starts_with("__wbg_") {
                name = format!("${}", self.renamed_imports.len());
                self.renamed_imports.push((import.name.to_owned(), name.clone()));
            }
            out.import(import.module, &name, self.entity_type(import.ty)?);
        }
        Ok(())
    }

    fn parse_function_section(&mut self, out: &mut FunctionSection, types: FunctionSectionReader) -> CompactResult<()> {
        for ty in self.reorder(types)? {
            out.function(ty);
        }
        Ok(())
    }

    fn parse_code_section(&mut self, out: &mut CodeSection, bodies: CodeSectionReader) -> CompactResult<()> {
        self.reorder(bodies)?.into_iter().try_for_each(|body| self.parse_function_body(out, body))
    }

    fn parse_element(&mut self, out: &mut ElementSection, element: Element) -> CompactResult<()> {
        let is_null = |item: ConstExpr| matches!(item.get_operators_reader().read(), Ok(Operator::RefNull { .. }));
        if let ElementItems::Expressions(_, items) = element.items.clone()
            && items.into_iter().all(|item| item.is_ok_and(is_null))
        {
            return Ok(());
        }
        utils::parse_element(self, out, element)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wasm_encoder::{ConstExpr, Elements, EntityType, Function, HeapType, RefType};

    /// A function's type, a constant in its body, and the function that it calls.
    type Definition = (u32, i64, u32);

    fn module(import: &str, definitions: [Definition; 3], table: &[Elements]) -> Vec<u8> {
        let (mut types, mut code, mut elements) = (FunctionSection::new(), CodeSection::new(), ElementSection::new());
        for (ty, constant, callee) in definitions {
            let mut function = Function::new([]);
            function.instructions().i64_const(constant).drop().call(callee).end();
            types.function(ty);
            code.function(&function);
        }
        for segment in table {
            elements.active(None, &ConstExpr::i32_const(1), segment.clone());
        }
        let mut module = Module::new();
        module.section(ImportSection::new().import("glue", import, EntityType::Function(0)));
        module.section(&types).section(&elements).section(&code);
        module.finish()
    }

    #[test]
    fn calls_types_and_table_entries_follow_their_functions() {
        let nulls = Elements::Expressions(RefType::FUNCREF, vec![ConstExpr::ref_null(HeapType::FUNC)].into());
        let entries = |functions: [u32; 2]| Elements::Functions(functions.to_vec().into());
        let before = module("__wbg_now_1f", [(0, i64::MAX, 2), (1, 7, 3), (2, i64::MAX, 0)], &[nulls, entries([0, 2])]);
        let after = compact(&before).unwrap();
        assert_eq!(after.wasm, module("$0", [(0, i64::MAX, 3), (2, i64::MAX, 0), (1, 7, 2)], &[entries([0, 3])]));
        assert_eq!(after.renamed_imports, [("__wbg_now_1f".to_owned(), "$0".to_owned())]);
    }
}
