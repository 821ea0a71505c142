"""Why the plan of a reorganisation is refused: the values of the field `why` of `unfit_plan`."""

from contracts.text import Text

PLAN_FAULTS = {
    "changes_nothing": Text("nothing changes", "没有任何变化"),
    "code_in_use": Text("this code belongs to another place", "这个代码已被使用"),
    "conflicting_change": Text("conflicts with a change of reference data", "与基础数据的变更冲突"),
    "empty_community": Text("a community needs at least one grid", "社区至少要有一个网格"),
    "goes_with_grid": Text("grid workers go with their grid", "网格员随网格调整，不用单独安排"),
    "malformed": Text("needs a code and names in both languages", "代码或中英文名称不合要求"),
    "named_twice": Text("is named twice", "重复出现"),
    "no_such_place": Text("does not exist, or ends", "不存在，或即将撤销"),
    "not_concerned": Text("does not belong to a unit that changes", "不属于本次调整的单位"),
    "one_secretary": Text("a community has one secretary", "一个社区只有一名书记"),
    "wrong_tier": Text("cannot go there", "不能归入该单位"),
}
